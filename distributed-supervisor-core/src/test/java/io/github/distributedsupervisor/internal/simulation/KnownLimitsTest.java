package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Plays cases that the random faults avoid. One is a limit of the majority, which the database does not have.
 */
class KnownLimitsTest {

    private static final String NAME = SimulatedClients.IN_TURN;
    private static final long REST = 12_000;

    private Simulation simulation;

    private void begin(Mode mode) {
        simulation = new Simulation(mode, 1, Set.of(), false);
        simulation.calmDown();
        simulation.leases = List.of(Simulation.LEASE);
    }

    private SimulatedNode join(SimulatedNode node) {
        simulation.grid.join(node);
        simulation.runFor(REST);
        return node;
    }

    private SimulatedNode add() {
        return join(simulation.newNode(0));
    }

    private void cutOff(SimulatedNode... side) {
        simulation.faults.separate(List.of(side), simulation.nodes(), 2);
        simulation.grid.checkAfter(0);
        simulation.runFor(REST);
    }

    private void startOn(SimulatedNode node) {
        simulation
                .nodeOf(Objects.requireNonNullElse(node.directory().coordinatorOf(NAME), node.id()))
                .transport()
                .asked(
                        new ChildRequest.Start(SimulatedClients.pinned(NAME, node), new UUID(0, node.number())),
                        reply -> {});
        simulation.runFor(REST);
    }

    @ParameterizedTest
    @EnumSource
    void terminationInASplitLeavesNoChildOnTheOtherSide(Mode mode) {
        begin(mode);
        SimulatedNode larger = add();
        add();
        SimulatedNode smaller = add();
        cutOff(smaller);
        startOn(smaller);
        startOn(larger);
        new SimulatedClients(simulation).terminateOn(larger, NAME);
        simulation.runFor(REST);
        assertThat(smaller.host().hosts(NAME)).isFalse();

        simulation.network.heal();
        simulation.grid.mergeAfter(0);
        simulation.runFor(REST);

        assertThat(simulation.nodes())
                .allMatch(SimulatedNode::isActive)
                .noneMatch(node -> node.host().hosts(NAME));
    }

    @ParameterizedTest
    @CsvSource({"MAJORITY, true", "ROWS, false"})
    void nodeThatHasNotSeenAllFirstNodesFormsASecondMajority(Mode mode, boolean hasLimit) {
        begin(mode);
        SimulatedNode first = add();
        SimulatedNode late = add();
        int missedNews = 1_000;
        late.hazelcast().membersChanged(simulation.grid.only().ids(), simulation.nextVersion() + missedNews);
        add();
        IntStream.range(0, missedNews).forEach(i -> simulation.nextVersion());

        SimulatedNode added = simulation.newNode(0);
        cutOff(late, added);
        join(added);

        assertThat(Stream.of(first, late).filter(SimulatedNode::mayRun))
                .as("sides with a lease")
                .hasSize(hasLimit ? 2 : 1);
    }
}
