package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** A calm simulated cluster whose rows own the children, for situations that random faults are too short or too rare for. */
final class RowScript {

    static final String NAME = "child-6";
    static final long LEASE = Simulation.LEASE.toMillis();
    static final long TOLERANCE = 6 * LEASE;

    final Simulation simulation;
    final SimulatedDatabase database;
    final List<SimulatedProcess> begun = new ArrayList<>();

    RowScript(Mitigation... off) {
        simulation = new Simulation(Mode.ROWS, 1, Set.of(off), false);
        database = simulation.database;
        simulation.calmDown();
        simulation.leases = List.of(Simulation.LEASE);
        simulation.databaseFaults.hideLockFiles();
        simulation.referee.onBegin(begun::add);
    }

    SimulatedNode add() {
        return add(simulation.newNode(0));
    }

    SimulatedNode add(SimulatedNode node) {
        simulation.grid.join(node);
        run(2 * LEASE);
        return node;
    }

    void isolate(SimulatedNode node) {
        simulation.faults.separate(List.of(node), simulation.nodes(), 2);
        simulation.grid.checkAfter(10);
    }

    void run(long millis) {
        simulation.runFor(millis);
    }

    /** A child that prefers this node, and sleeps after this time unless that is 0. */
    static StoredSpec spec(String name, SimulatedNode node, long sleepMillis) {
        return new StoredSpec(
                SimulatedClients.typeOf(name),
                name,
                new byte[0],
                Restart.PERMANENT,
                Shutdown.infinity(),
                SimulatedClients.OFTEN,
                new NodePin(node.process(), false),
                sleepMillis,
                Set.of(),
                List.of(),
                false);
    }

    void start(SimulatedNode node, StoredSpec spec) {
        node.transport().asked(new ChildRequest.Start(spec, UUID.randomUUID()), reply -> {});
        run(TOLERANCE);
        assertThat(last().name()).isEqualTo(spec.name());
    }

    void startAwake(SimulatedNode node) {
        start(node, spec(NAME, node, 0));
    }

    void startAsleep(SimulatedNode node) {
        start(simulation.nodeOf(node.directory().coordinatorOf(NAME)), spec(NAME, node, 3 * LEASE));
        run(2 * LEASE);
        assertThat(row().phase()).isEqualTo(Phase.PASSIVE);
    }

    void wake(SimulatedNode node) {
        node.transport().asked(new ChildRequest.Wake(NAME, null), reply -> {});
    }

    void terminate(SimulatedNode node) {
        node.transport().asked(ChildRequest.Terminate.of(NAME, row(), 0), reply -> {});
        run(LEASE);
    }

    <T> T await(CompletableFuture<T> result) {
        run(LEASE);
        assertThat(result).isDone();
        return result.join();
    }

    ChildRecord row() {
        return database.recordOf(NAME);
    }

    SimulatedProcess last() {
        return begun.get(begun.size() - 1);
    }
}
