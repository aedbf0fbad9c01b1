package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.Electorate;
import io.github.distributedsupervisor.internal.transport.NodeRequest.MembershipRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LeaseRequestTest {

    private static String[] allOwnedBy(SimulatedNode node) {
        String[] owners = new String[Simulation.PARTITIONS];
        Arrays.fill(owners, node.id());
        return owners;
    }

    /** The announcement of the member was lost. If it did not count, each of the two nodes could become a majority. */
    @Test
    void memberThatRequestsLeaseIsCounted() {
        Simulation simulation = new Simulation(1, Set.of(), false);
        SimulatedNode node = simulation.newNode();
        SimulatedNode silent = simulation.newNode();
        String[] owners = allOwnedBy(node);
        node.begin(Set.of(node.id(), silent.id()), owners, 1);

        node.transport()
                .asked(
                        new MembershipRequest.AskLease(new Announcement(
                                silent.id(),
                                silent.process(),
                                NodeState.READY,
                                0,
                                "",
                                1,
                                Electorate.NONE,
                                null,
                                0,
                                Announcement.FORMAT,
                                null,
                                "",
                                false)),
                        reply -> {});
        simulation.runUntil(simulation.now() + Simulation.LEASE.toMillis());

        assertThat(node.guard().counted()).isEqualTo(2);
    }

    /** An application can fail during its start. If its node counted as lost, the other would stop its own children. */
    @Test
    void memberWithoutStartedSupervisorIsNotCounted() {
        Simulation simulation = new Simulation(1, Set.of(), false);
        SimulatedNode node = simulation.newNode();
        SimulatedNode failing = simulation.newNode();
        String[] owners = allOwnedBy(node);
        node.begin(Set.of(node.id()), owners, 1);
        simulation.runUntil(simulation.now() + 1_000);

        failing.beginWithoutSupervisor(Set.of(node.id(), failing.id()), owners, 2);
        node.hazelcast().membersChanged(Set.of(node.id(), failing.id()), 2);
        node.directory().askNewMembers();
        simulation.runUntil(simulation.now() + Simulation.LEASE.toMillis() / 2);
        node.hazelcast().membersChanged(Set.of(node.id()), 3);
        simulation.runUntil(simulation.now() + 2 * Simulation.LEASE.toMillis());

        assertThat(node.guard().needed()).isEqualTo(1);
    }

    @Test
    void nodeCutOffBeforeFirstLeaseCountsOthers() {
        Simulation simulation = new Simulation(1, Set.of(), false);
        SimulatedNode first = startNodes(simulation, 1).get(0);
        SimulatedNode second = simulation.newNode();
        Set<String> both = Set.of(first.id(), second.id());
        simulation.runUntil(simulation.now() + 1_000);
        second.beginWithoutSupervisor(both, allOwnedBy(first), 2);
        second.directory().learn(first.directory().own());

        second.directory().become(NodeState.READY);
        second.hazelcast().membersChanged(Set.of(second.id()), 3);
        second.parts().keeper().start(true);
        simulation.runUntil(simulation.now() + 1_000);

        assertThat(second.guard().needed()).isEqualTo(2);
    }

    @Test
    void memberThatLeavesBeforeJoinIsNotCounted() {
        Simulation simulation = new Simulation(1, Set.of(), false);
        SimulatedNode node = simulation.newNode();
        SimulatedNode failing = simulation.newNode();
        String[] owners = allOwnedBy(node);
        failing.beginWithoutSupervisor(Set.of(node.id(), failing.id()), owners, 1);
        node.beginWithoutSupervisor(Set.of(node.id(), failing.id()), owners, 1);
        node.directory().become(NodeState.ABSENT);
        simulation.runUntil(simulation.now() + 1_000);

        node.begin(Set.of(node.id()), owners, 2);
        simulation.runUntil(simulation.now() + 2 * Simulation.LEASE.toMillis());

        assertThat(node.guard().needed()).isEqualTo(1);
    }

    /** Frequent checkpoints need many confirmations, and each answer could start another round of requests. */
    @Test
    void manyConfirmationsNeedFewRequests() {
        Simulation simulation = new Simulation(1, Set.of(), false);
        SimulatedNode node = simulation.newNode();
        simulation.grid.join(node);
        simulation.grid.join(simulation.newNode());
        simulation.grid.join(simulation.newNode());
        simulation.runUntil(simulation.now() + 10_000);
        int before = node.transport().requests();

        int millis = 60;
        for (int i = 0; i < millis; i++) {
            node.parts().keeper().confirmation();
            simulation.runUntil(simulation.now() + 1);
        }

        assertThat(node.transport().requests() - before).isLessThan(3 * millis);
    }

    @Test
    void readWithoutLeaseIsRepeatedAfterConfirmation() {
        Simulation simulation = new Simulation(1, Set.of(), false);
        List<SimulatedNode> nodes = startNodes(simulation, 3);
        SimulatedNode node = nodes.get(0);
        simulation.runUntil(simulation.now() + 5_000);
        nodes.subList(1, 3).forEach(other -> simulation.network.cut(other, node));
        simulation.runUntil(simulation.now() + 2 * Simulation.LONGEST_LEASE.toMillis());
        assertThat(node.guard().holds()).isFalse();
        AtomicReference<String> record = new AtomicReference<>("outdated");

        CompletableFuture<String> read =
                node.parts().keeper().confirmedRead(() -> CompletableFuture.completedFuture(record.get()));
        record.set("merged");
        simulation.network.heal();
        simulation.runUntil(simulation.now() + 5_000);

        assertThat(read).isCompletedWithValue("merged");
    }

    static List<SimulatedNode> startNodes(Simulation simulation, int size) {
        simulation.calmDown();
        List<SimulatedNode> nodes =
                Stream.generate(simulation::newNode).limit(size).toList();
        Set<String> members = nodes.stream().map(SimulatedNode::id).collect(Collectors.toSet());
        nodes.forEach(each -> each.begin(members, allOwnedBy(nodes.get(0)), 1));
        return nodes;
    }
}
