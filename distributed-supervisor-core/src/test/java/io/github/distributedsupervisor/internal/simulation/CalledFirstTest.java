package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** After the loss of a node, its children start a few at a time. Those that somebody waits for go first. */
class CalledFirstTest {

    /** Has many names, and claims one child at a time. */
    private static final long SEED = 9;

    @ParameterizedTest
    @EnumSource
    void calledChildrenStartBeforeTheOthersAndNoneStarves(Mode mode) {
        Simulation simulation = new Simulation(mode, SEED, Set.of(), false);
        simulation.asIfLarge = true;
        simulation.calmDown();
        for (int i = 0; i < 3; i++) {
            simulation.grid.join(simulation.newNode());
        }
        simulation.runFor(5_000);
        SimulatedClients clients = new SimulatedClients(simulation);
        List<String> names = simulation.names.subList(SimulatedClients.CHILDREN, simulation.names.size());
        names.forEach(name -> clients.start(name, Restart.PERMANENT));
        simulation.runFor(10_000);
        SimulatedNode victim =
                simulation.nodeOf(simulation.grid.record(names.get(0)).host());
        List<String> lost = names.stream()
                .filter(name -> simulation.grid.record(name).hostedBy(victim.id()))
                .toList();
        List<String> called = lost.subList(lost.size() - 3, lost.size());
        Map<String, String> told = new HashMap<>();
        List<String> order = new ArrayList<>();
        simulation.referee.onBegin(process -> order.add(process.name()));

        simulation.end(victim, 0);
        SimulatedNode caller = simulation.nodes().stream()
                .filter(SimulatedNode::running)
                .findFirst()
                .orElseThrow();
        called.forEach(name -> callUntilTold(simulation, caller, name, told));
        simulation.runFor(20_000);

        assertThat(lost).hasSizeGreaterThan(50);
        assertThat(order).containsAll(lost);
        List<String> first = order.stream().filter(lost::contains).toList().subList(0, lost.size() / 4);
        assertThat(first).containsAll(called);
        assertThat(told).containsOnlyKeys(called).doesNotContainValue(victim.id());
    }

    /** Asks the coordinator as a channel with a waiting message does. */
    private static void callUntilTold(
            Simulation simulation, SimulatedNode caller, String name, Map<String, String> told) {
        Runnable again = () -> simulation.after(5, () -> callUntilTold(simulation, caller, name, told));
        if (caller.directory().members().size() > 2) {
            again.run();
            return;
        }
        simulation.network.ask(
                caller,
                caller.directory().coordinatorOf(name),
                new NodeRequest.ChildRequest.Wake(name, null),
                reply -> {
                    if (reply.host() == null) {
                        again.run();
                    } else {
                        told.put(name, reply.host());
                    }
                },
                again);
    }
}
