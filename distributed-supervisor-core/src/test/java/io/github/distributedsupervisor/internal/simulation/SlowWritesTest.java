package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What happens while a write of the map is under way. The random seeds reach this only once in many thousands. */
class SlowWritesTest {

    private static final String NAME = "child-0";
    private static final long SEED = 5;

    private final Simulation simulation = new Simulation(SEED, Set.of(), false);
    private final SimulatedClients clients = new SimulatedClients(simulation);
    private final CompletableFuture<Boolean> answered = new CompletableFuture<>();

    @BeforeEach
    void startCluster() {
        simulation.calmDown();
        simulation.leases = List.of(Simulation.LONGEST_LEASE);
        join(3);
    }

    /** A merge marks the record like this when the other side has removed the child. */
    @Test
    void childRemovedDuringItsSaveNeverBegins() {
        holdAnswers();
        clients.start(NAME, Restart.PERMANENT);
        simulation.runFor(100);
        ChildRecord starting = simulation.grid.record(NAME);
        assertThat(starting.phase()).isEqualTo(Phase.STARTING);

        var unused = anyNode().records().compareAndSet(starting, starting.stopping(starting.changedAt()));
        simulation.runFor(2 * Simulation.SWEEP);
        answered.complete(true);
        simulation.runFor(10_000);

        assertThat(simulation.grid.record(NAME).phase()).isEqualTo(Phase.REMOVED);
        assertThat(simulation.referee.starts()).isZero();
    }

    /** The member that came and went may have started the same child, with a higher incarnation. */
    @Test
    void overtakenStartGetsNewIncarnation() {
        holdAnswers();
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
        holdAnswers();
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

    /** The map applies the next writes, but their authors do not learn of that yet. */
    private void holdAnswers() {
        simulation.nodes().forEach(node -> node.takesAnswered = answered);
    }

    /** A node joins and is lost before the writes are answered. */
    private void visitDuringSave() {
        SimulatedNode visitor = simulation.newNode();
        simulation.grid.join(visitor);
        simulation.runFor(1_000);
        simulation.end(visitor, 0);
        simulation.runFor(3_000);
        answered.complete(true);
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
