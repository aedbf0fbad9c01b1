package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.internal.protocol.NodeRequest.ChildRequest;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sequences of faults that the random seeds reach only once in many thousands. */
class StoreFaultsTest {

    private static final String NAME = "child-0";
    private static final long SEED = LongStream.iterate(0, seed -> seed + 1)
            .filter(seed -> Scenario.of(seed) == Scenario.STORE)
            .findFirst()
            .orElseThrow();

    private final Simulation simulation = new Simulation(SEED, Set.of(), false);
    private final SimulatedClients clients = new SimulatedClients(simulation);

    @BeforeEach
    void startCluster() {
        simulation.calmDown();
        simulation.leases = List.of(Simulation.LONGEST_LEASE);
        join(3);
    }

    /** A merge marks the record like this when the other side has removed the child. */
    @Test
    void childRemovedDuringItsSaveNeverBegins() {
        simulation.storeMillis = 9_000;
        clients.start(NAME, Restart.PERMANENT);
        simulation.runFor(100);
        ChildRecord starting = simulation.grid.record(NAME);
        assertThat(starting.phase()).isEqualTo(Phase.STARTING);

        anyNode().records().compareAndSet(starting, starting.stopping(starting.changedAt()));
        simulation.runFor(10_000);

        assertThat(simulation.grid.record(NAME).phase()).isEqualTo(Phase.REMOVED);
        assertThat(simulation.referee.starts()).isZero();
    }

    /** The member that came and went may have started the same child, with a higher incarnation. */
    @Test
    void overtakenStartGetsNewIncarnation() {
        slowDownStore(3_000);
        clients.start(NAME, Restart.PERMANENT);
        simulation.runFor(100);
        ChildRecord starting = simulation.grid.record(NAME);

        visitDuringSave();

        assertThat(simulation.grid.record(NAME).phase()).isEqualTo(Phase.RUNNING);
        assertThat(simulation.grid.record(NAME).incarnation()).isGreaterThan(starting.incarnation());
        assertThat(simulation.referee.starts()).isOne();
    }

    @Test
    void overtakenClaimGetsNewIncarnation() {
        clients.start(NAME, Restart.PERMANENT);
        simulation.runFor(5_000);
        ChildRecord lost = simulation.grid.record(NAME);
        slowDownStore(1_350); // a claim waits for the store for at most 1.5 s
        simulation.end(simulation.nodeOf(lost.host()), 0);
        for (int i = 0; i < 400 && simulation.grid.record(NAME).incarnation() == lost.incarnation(); i++) {
            simulation.runFor(50);
        }
        ChildRecord claimed = simulation.grid.record(NAME);
        assertThat(claimed.phase()).isEqualTo(Phase.STARTING);

        visitDuringSave();

        assertThat(simulation.grid.record(NAME).phase()).isEqualTo(Phase.RUNNING);
        assertThat(simulation.grid.record(NAME).incarnation()).isGreaterThan(claimed.incarnation());
        assertThat(simulation.referee.starts()).isEqualTo(2);
    }

    @Test
    void storedChildReplacesOutdatedTombstone() {
        clients.start(NAME, Restart.PERMANENT);
        simulation.runFor(1_000);
        anyNode().transport().asked(ChildRequest.Terminate.of(NAME, simulation.grid.record(NAME), 0), reply -> {});
        simulation.runFor(1_000);
        ChildRecord tombstone = simulation.grid.record(NAME);
        assertThat(tombstone.live()).isFalse();
        clients.start(NAME, Restart.PERMANENT);
        simulation.runFor(1_000);
        ChildRecord later = simulation.grid.record(NAME);

        SimulatedNode host = simulation.nodeOf(later.host());
        host.records().compareAndSet(later, tombstone); // like a backup that has missed the second start
        simulation.runFor(20);
        simulation.end(host, 0);
        simulation.runFor(15_000);

        assertThat(simulation.grid.record(NAME).phase()).isEqualTo(Phase.RUNNING);
        assertThat(simulation.grid.record(NAME).startId()).isEqualTo(later.startId());
    }

    @Test
    void survivorRestoresWhatLostMajorityHasSaved() {
        List<SimulatedNode> majority = simulation.nodes().subList(0, 2);
        SimulatedNode survivor = simulation.nodes().get(2);
        for (SimulatedNode other : majority) {
            simulation.network.cut(other, survivor);
            simulation.network.cut(survivor, other);
        }
        simulation.grid.checkAfter(0); // so the survivor checks the store while it still has its lease
        simulation.runFor(8_000);
        List<String> names = simulation.names.subList(0, Simulation.PARTITIONS);
        names.forEach(name -> clients.start(name, Restart.PERMANENT));
        simulation.runFor(8_000);
        assertThat(simulation.store.names()).containsAll(names);

        majority.forEach(node -> simulation.end(node, 0));
        simulation.network.heal();
        simulation.runFor(8_000);
        join(2);
        simulation.runFor(15_000);

        assertThat(names)
                .allSatisfy(
                        name -> assertThat(simulation.grid.record(name).phase()).isEqualTo(Phase.RUNNING));
    }

    @Test
    void survivorWithoutAQuorumRestoresWhatTheOtherSideHasSavedBeforeItDied() {
        Simulation split = new Simulation(Mode.NO_QUORUM, SEED, Set.of(), false);
        split.calmDown();
        SimulatedNode doomed = split.newNode();
        SimulatedNode survivor = split.newNode();
        split.grid.join(doomed);
        split.grid.join(survivor);
        split.runFor(5_000);
        split.faults.separate(List.of(doomed), split.nodes(), 2);
        split.grid.checkAfter(0);
        split.runFor(30_000);
        doomed.transport()
                .asked(new ChildRequest.Start(SimulatedClients.pinned(NAME, doomed), new UUID(0, 1)), reply -> {});
        split.runFor(3_000);
        assertThat(doomed.host().hosts(NAME)).isTrue();

        split.end(doomed, 0);
        split.runFor(15_000);

        assertThat(survivor.host().hosts(NAME)).isTrue();
    }

    /** An audit asks for such a check, and only once for a child that is stopping. */
    @Test
    void plannedCheckOfANameOutlastsTheMoveOfItsPartition() {
        String name = RowScript.NAME;
        SimulatedNode former = simulation.grid.only().owner(Simulation.partitionOf(name));
        former.transport()
                .asked(new ChildRequest.Start(RowScript.spec(name, former, 100), new UUID(0, 1)), reply -> {});
        simulation.runFor(30_000);
        ChildRecord asleep = simulation.grid.record(name);
        assertThat(asleep.phase()).isEqualTo(Phase.PASSIVE);
        former.parts().checks().names(List.of(name), 1_200);

        simulation.grid.demote(former, () -> {});
        simulation.runFor(1_000);
        ChildRecord stopping = asleep.claimedBy(former.id(), asleep.changedAt()).stopping(asleep.changedAt());
        var unused = former.records().compareAndSet(asleep, stopping);
        simulation.runFor(400);

        assertThat(former.directory().coordinatorOf(name)).isNotEqualTo(former.id());
        assertThat(simulation.grid.record(name).phase()).isEqualTo(Phase.REMOVED);
    }

    private void slowDownStore(int millis) {
        simulation.leastStoreMillis = millis;
        simulation.storeMillis = millis + 100;
    }

    /** A node joins and is lost before the slow save ends. Then the store is fast again. */
    private void visitDuringSave() {
        SimulatedNode visitor = simulation.newNode();
        simulation.grid.join(visitor);
        simulation.runFor(1_000);
        simulation.end(visitor, 0);
        simulation.runFor(3_000);
        simulation.leastStoreMillis = 1;
        simulation.storeMillis = 10;
        simulation.runFor(20_000);
    }

    private void join(int nodes) {
        for (int i = 0; i < nodes; i++) {
            simulation.grid.join(simulation.newNode());
        }
        simulation.runFor(5_000);
    }

    private SimulatedNode anyNode() {
        return simulation.grid.only().members().get(0);
    }
}
