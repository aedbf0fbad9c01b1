package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Somebody clears the map in the database mode, at a bad moment. */
class ClearedMapTest {

    private static final String NAME = "child-6";
    private static final long LEASE = Simulation.LEASE.toMillis();
    private static final long ASLEEP_AFTER = 10 * LEASE;

    private final Simulation simulation = new Simulation(Mode.ROWS, 1, Set.of(), false);
    private final List<SimulatedProcess> begun = new ArrayList<>();
    /** Coordinates the name too, until it loses the database. */
    private SimulatedNode host;

    private SimulatedNode other;

    @BeforeEach
    void startChild() {
        simulation.calmDown();
        simulation.leases = List.of(Simulation.LEASE);
        simulation.referee.onBegin(begun::add);
        for (int i = 0; i < 2; i++) {
            simulation.grid.join(simulation.newNode(0));
            simulation.runFor(2 * LEASE);
        }
        host = simulation.grid.only().owner(Simulation.partitionOf(NAME));
        other = simulation.nodes().get(1 - host.number());
        startOn(host);
        simulation.runFor(LEASE);
        assertThat(begun).extracting(SimulatedProcess::node).containsExactly(host);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newCoordinatorDoesNotTakeTheNameAsFree(boolean sleeps) {
        if (sleeps) {
            fallAsleep();
        }
        ChildRecord before = simulation.database.recordOf(NAME);
        simulation.database.cutOff(host);
        simulation.await(() -> other.id().equals(other.directory().coordinatorOf(NAME)));

        simulation.grid.only().clearMap();
        for (int call = 0; call < 600; call++) {
            simulation.runFor(10);
            startOn(other);
        }

        assertThat(begun).hasSize(1);
        assertThat(simulation.database.recordOf(NAME).startId()).isEqualTo(before.startId());
    }

    /** The child would begin again with the state in that record. */
    @Test
    void lateCopyOfItsOwnWriteDoesNotStopTheChild() {
        ChildRecord earlier = simulation.grid.record(NAME);
        checkpoint(1_000);
        simulation.grid.only().clearMap();
        var unused = host.records().compareAndSet(null, earlier.withRevision(earlier.revision() - 1));
        simulation.await(() -> simulation.grid.record(NAME) != null);

        checkpoint(2_000);
        simulation.runFor(LEASE);

        assertThat(begun).singleElement().matches(SimulatedProcess::mayAct);
    }

    private void checkpoint(long state) {
        byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(state).array();
        CompletableFuture<Boolean> written = host.host().changeIfRunning(NAME, own -> own.checkpointed(bytes));
        simulation.await(written::isDone);
        assertThat(written).isCompletedWithValue(true);
    }

    private void fallAsleep() {
        simulation.runFor(ASLEEP_AFTER + 2 * Simulation.SWEEP);
        assertThat(simulation.database.recordOf(NAME).phase()).isEqualTo(Phase.PASSIVE);
    }

    private void startOn(SimulatedNode node) {
        node.transport()
                .asked(
                        new ChildRequest.Start(RowScript.spec(NAME, node, ASLEEP_AFTER), UUID.randomUUID()),
                        reply -> {});
    }
}
