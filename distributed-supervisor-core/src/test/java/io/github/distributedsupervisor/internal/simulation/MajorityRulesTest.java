package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plays the proven death and the first start step by step, with and without each of their rules. */
class MajorityRulesTest {

    private static final String NAME = SimulatedClients.IN_TURN;
    private static final long REST = 12_000;

    private Simulation simulation = new Simulation(1, Set.of(), false);

    enum Script {
        PROVEN_DEATH(MajorityRulesTest::oneOfTwoDies, "the awaited situation never came"),
        LOCK_SEEN_HELD(MajorityRulesTest::locksDoNotReachTheOtherNode, "two instances run"),
        DIED_TOGETHER(MajorityRulesTest::othersAreReplacedWhileOneIsCutOff, "the state went back"),
        LEASES_OF_THE_DEAD(MajorityRulesTest::thoseDieWhoConfirmALease, "two instances run"),
        FIRST_MAJORITY(MajorityRulesTest::processStartsCutOff, "two instances run");

        @SuppressWarnings("ImmutableEnumChecker") // a method reference
        private final Consumer<MajorityRulesTest> play;

        private final String failure;

        Script(Consumer<MajorityRulesTest> play, String failure) {
            this.play = play;
            this.failure = failure;
        }
    }

    @ParameterizedTest
    @EnumSource
    void failsOnlyWithoutItsRule(Script script) {
        begin(Set.of());
        script.play.accept(this);

        begin(Set.of(Mitigation.valueOf(script.name())));
        assertThatThrownBy(() -> script.play.accept(this))
                .isInstanceOf(Simulation.Violation.class)
                .hasMessageContaining(script.failure);
    }

    private void oneOfTwoDies() {
        simulation.leases = List.of(Simulation.LONGEST_LEASE); // longer than a sweep, which may find the loss
        List<SimulatedNode> nodes = start(2);
        run(nodes.get(1));
        long died = simulation.now();

        simulation.end(nodes.get(1), 50);

        simulation.await(() -> nodes.get(0).host().hosts(NAME));
        assertThat(simulation.now() - died)
                .as("nobody waits for the lease")
                .isLessThan(Simulation.LONGEST_LEASE.toMillis());
    }

    /** As on a network file system without locks, each file looks free. */
    private void locksDoNotReachTheOtherNode() {
        simulation.locksWork = false;
        List<SimulatedNode> nodes = List.of(simulation.newNode(0), simulation.newNode(0));
        nodes.forEach(node -> node.locks.hold(
                node.id(), Set.of(nodes.get(0).id(), nodes.get(1).id())));
        nodes.forEach(this::join);
        run(nodes.get(1));

        cutOff(List.of(nodes.get(0)));

        assertThat(nodes).noneMatch(SimulatedNode::mayRun);
    }

    private void othersAreReplacedWhileOneIsCutOff() {
        List<SimulatedNode> nodes = start(3);
        SimulatedNode lone = nodes.get(0);
        run(nodes.get(1));
        cutOff(List.of(lone));

        for (SimulatedNode old : nodes.subList(1, 3)) {
            SimulatedNode added = simulation.newNode(0);
            simulation.faults.separate(List.of(lone), List.of(added), 2);
            join(added);
            simulation.end(old, 50);
            simulation.runFor(REST);
        }

        assertThat(lone.mayRun()).isFalse();
        assertThat(simulation.nodes())
                .anyMatch(node -> node.running() && node.host().hosts(NAME));
    }

    /** Two of five nodes are cut off. The two that die have not noticed that, and have just confirmed the fifth. */
    private void thoseDieWhoConfirmALease() {
        List<SimulatedNode> nodes = start(5);
        List<SimulatedNode> dying = nodes.subList(3, 5);
        run(nodes.get(2));
        dying.forEach(
                node -> node.hazelcast().membersChanged(simulation.grid.only().ids(), Long.MAX_VALUE));
        cutOff(nodes.subList(0, 2));
        assertThat(nodes.get(2).mayRun()).isTrue();

        dying.forEach(node -> simulation.end(node, 50));

        simulation.await(
                () -> nodes.subList(0, 2).stream().anyMatch(node -> node.host().hosts(NAME)));
        simulation.runFor(REST);
    }

    private void processStartsCutOff() {
        simulation.listed = 3;
        List<SimulatedNode> nodes = start(2);
        run(nodes.get(0));
        SimulatedNode lone = simulation.newNode(0);
        simulation.faults.separate(List.of(lone), nodes, 2);
        join(lone);

        askFor(lone);

        assertThat(lone.authority().shortage()).contains("majority of the 3 members");
        heal();
        assertThat(simulation.nodes()).allMatch(SimulatedNode::mayRun);
    }

    @Test
    void nodeThatHasMissedAJoinDoesNotSubtractTheDeadOne() {
        begin(Set.of());
        othersJoinBeforeThePausedNodeIsRemoved();

        begin(Set.of(Mitigation.DIED_TOGETHER));
        assertThatThrownBy(this::othersJoinBeforeThePausedNodeIsRemoved).isInstanceOf(Simulation.Violation.class);
    }

    private void othersJoinBeforeThePausedNodeIsRemoved() {
        simulation.listed = 2;
        List<SimulatedNode> nodes = start(2);
        SimulatedNode paused = nodes.get(1);
        run(paused);
        paused.pause();
        List<SimulatedNode> added = List.of(simulation.newNode(0), simulation.newNode(0));
        simulation.faults.separate(List.of(paused), simulation.nodes(), 2);

        simulation.grid.join(added.get(0));
        simulation.runFor(1_500);
        simulation.end(nodes.get(0), 50);
        simulation.runFor(300);
        simulation.grid.join(added.get(1));
        simulation.runFor(1_500);
        simulation.grid.checkAfter(0);
        simulation.runFor(REST);
        paused.resume(false);
        simulation.grid.checkAfter(0);
        simulation.runFor(REST);
        askFor(added.get(0));

        assertThat(added).allMatch(SimulatedNode::mayRun);
        assertThat(paused.mayRun()).isFalse();
    }

    @Test
    void memberWithoutASupervisorDoesNotSpoilTheProof() {
        begin(Set.of());
        List<SimulatedNode> nodes = start(2);
        SimulatedNode foreign = simulation.newNode(0);
        foreign.becomeForeign();
        join(foreign);
        run(nodes.get(1));

        simulation.end(nodes.get(1), 50);

        simulation.await(() -> nodes.get(0).host().hosts(NAME));
    }

    @Test
    void pausedOrCutOffNodeIsNotTakenForDead() {
        begin(Set.of());
        List<SimulatedNode> nodes = start(2);
        run(nodes.get(1));

        nodes.get(1).pause();
        cutOff(List.of(nodes.get(0)));
        assertThat(nodes.get(0).mayRun()).isFalse();

        simulation.end(nodes.get(1), 50);
        simulation.await(() -> nodes.get(0).host().hosts(NAME));
    }

    @Test
    void deathOnAnotherMachineProvesNothing() {
        begin(Set.of());
        simulation.machines = 2;
        List<SimulatedNode> nodes = start(2);

        simulation.end(nodes.get(1), 50);
        simulation.runFor(REST);

        assertThat(nodes.get(0).mayRun()).isFalse();
    }

    @Test
    void fiveNodesOfOneMachineShrinkToOne() {
        begin(Set.of());
        List<SimulatedNode> nodes = start(5);
        run(nodes.get(4));

        for (SimulatedNode node : List.of(nodes.get(4), nodes.get(3), nodes.get(2), nodes.get(1))) {
            simulation.end(node, 50);
            simulation.runFor(REST);
        }

        assertThat(nodes.get(0).mayRun()).isTrue();
    }

    @Test
    void formedClusterShrinksAndGrowsBelowTheMajorityOfItsList() {
        begin(Set.of());
        simulation.listed = 5;
        assertThat(start(2)).noneMatch(SimulatedNode::mayRun);
        List<SimulatedNode> nodes = start(1);
        assertThat(nodes).allMatch(SimulatedNode::mayRun);

        for (SimulatedNode node : nodes.subList(0, 2)) {
            node.drain();
            simulation.runFor(REST);
        }
        assertThat(nodes.get(2).mayRun()).isTrue();

        assertThat(start(1).get(3).mayRun()).isTrue();
    }

    @Test
    void operatorLetsTooFewNodesFormACluster() {
        begin(Set.of());
        simulation.listed = 5;
        List<SimulatedNode> nodes = start(2);

        assertThat(nodes.get(0).authority().acceptLosses()).isEqualTo(3);
        simulation.runFor(REST);

        assertThat(nodes).allMatch(SimulatedNode::mayRun);
    }

    private void begin(Set<Mitigation> off) {
        simulation = new Simulation(1, off, false);
        simulation.calmDown();
        simulation.leases = List.of(Simulation.LEASE);
        simulation.machines = 1;
    }

    /** Returns all nodes so far. */
    private List<SimulatedNode> start(int count) {
        IntStream.range(0, count).forEach(i -> join(simulation.newNode(0)));
        return simulation.nodes();
    }

    private void join(SimulatedNode node) {
        simulation.grid.join(node);
        simulation.runFor(REST);
    }

    private void askFor(SimulatedNode host) {
        String coordinator = host.directory().coordinatorOf(NAME);
        simulation
                .nodeOf(coordinator == null ? host.id() : coordinator)
                .transport()
                .asked(
                        new ChildRequest.Start(SimulatedClients.pinned(NAME, host), new UUID(0, host.number())),
                        reply -> {});
        simulation.runFor(REST);
    }

    private void run(SimulatedNode host) {
        askFor(host);
        assertThat(host.host().hosts(NAME)).isTrue();
    }

    private void cutOff(List<SimulatedNode> side) {
        simulation.faults.separate(side, simulation.nodes(), 2);
        simulation.grid.checkAfter(0);
        simulation.runFor(REST);
    }

    private void heal() {
        simulation.network.heal();
        simulation.grid.mergeAfter(0);
        simulation.runFor(REST);
    }
}
