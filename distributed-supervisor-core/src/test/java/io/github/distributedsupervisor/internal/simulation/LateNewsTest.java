package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A coordinator that has not heard of a new member would take that member for dead. */
class LateNewsTest {

    /** The oldest node owns its partition, also after a join. */
    private static final String NAME = IntStream.range(0, Simulation.PARTITIONS)
            .mapToObj(i -> "child-" + i)
            .filter(name -> Simulation.partitionOf(name) == 0)
            .findFirst()
            .orElseThrow();

    private final Simulation simulation = new Simulation(Mode.MAJORITY, 0, Set.of(), false);
    private final List<SimulatedProcess> begun = new ArrayList<>();
    private SimulatedNode coordinator;

    @BeforeEach
    void startThreeNodes() {
        simulation.calmDown();
        simulation.referee.onBegin(begun::add);
        for (int i = 0; i < 3; i++) {
            simulation.grid.join(simulation.newNode());
        }
        simulation.runFor(5_000);
        coordinator = simulation.grid.only().owner(Simulation.partitionOf(NAME));
    }

    @Test
    void unseenMemberGetsNoChild() {
        coordinator.hazelcast().membersChanged(simulation.grid.only().ids(), Long.MAX_VALUE); // ignores later news
        SimulatedNode added = simulation.newNode();
        simulation.grid.join(added);
        simulation.runFor(5_000);

        askToStartOn(added);
        simulation.runFor(60_000);

        assertThat(begun).isEmpty();
    }

    @Test
    void wronglySuspectedChildStartsAgainAtOnce() {
        SimulatedNode host = simulation.nodes().stream()
                .filter(node -> node != coordinator)
                .findFirst()
                .orElseThrow();
        startOn(host);
        ChildRecord record = simulation.grid.record(NAME);
        ChildFailure failure = new ChildFailure(Instant.EPOCH, record.incarnation(), "node lost", "", "");
        CompletableFuture<?> suspected =
                coordinator.records().compareAndSet(record, record.suspected(1, failure, record.changedAt()));
        simulation.runFor(3 * Simulation.SWEEP);

        CompletableFuture<Boolean> changed =
                host.host().changeIfRunning(NAME, own -> own.checkpointed(new byte[Long.BYTES]));
        simulation.runFor(Simulation.SWEEP);

        assertThat(suspected).isCompleted();
        assertThat(changed).isCompletedWithValue(false);
        assertThat(begun).hasSize(2);
    }

    private void askToStartOn(SimulatedNode host) {
        ChildRequest start = new ChildRequest.Start(SimulatedClients.pinned(NAME, host), new UUID(0, 1));
        host.transport().asked(start, reply -> {});
    }

    private void startOn(SimulatedNode host) {
        askToStartOn(host);
        simulation.runFor(500);
        assertThat(begun).extracting(SimulatedProcess::node).containsExactly(host);
    }
}
