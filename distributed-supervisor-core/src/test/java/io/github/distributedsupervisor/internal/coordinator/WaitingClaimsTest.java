package io.github.distributedsupervisor.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.decisions.Action;
import io.github.distributedsupervisor.internal.decisions.ClusterView;
import io.github.distributedsupervisor.internal.decisions.PartitionOwnerPlacement;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.ControlThread;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;

class WaitingClaimsTest implements ControlThread {

    private static final int SLICE = 10;
    private static final ClusterView VIEW =
            new ClusterView("a", Set.of("a"), Map.of(), name -> "a", 0, Map.of(), PartitionOwnerPlacement.INSTANCE);
    private static final Action.Assign CHILD = new Action.Assign(
            ChildRecord.create(
                    new StoredSpec("type", "child", new byte[0], Restart.PERMANENT, Shutdown.infinity()),
                    null,
                    "b",
                    UUID.randomUUID(),
                    1),
            "a",
            true);

    private final List<CompletableFuture<Boolean>> begun = new ArrayList<>();
    private final List<Runnable> timers = new ArrayList<>();
    private int woken;
    private final WaitingClaims claims = new WaitingClaims(
            SLICE,
            this,
            slice -> {
                begun.add(new CompletableFuture<>());
                return begun.get(begun.size() - 1);
            },
            () -> woken++);

    @Test
    void nextSliceBeginsWhenOneHasEnded() {
        claims.add(Collections.nCopies(3 * SLICE, CHILD), VIEW);
        assertThat(begun).hasSize(2);
        assertThat(claims.any()).isTrue();

        begun.get(0).complete(true);

        assertThat(begun).hasSize(3);
        assertThat(claims.any()).isFalse();
        assertThat(woken).isEqualTo(1);
    }

    @Test
    void hangingStartsDelayOthersOnlyBriefly() {
        claims.add(Collections.nCopies(6 * SLICE, CHILD), VIEW);

        timers.remove(0).run();
        timers.remove(0).run();

        assertThat(begun).hasSize(6);
        assertThat(timers).isEmpty();
    }

    @Test
    void refusedSliceDropsTheOthersAndWakes() {
        claims.add(Collections.nCopies(6 * SLICE, CHILD), VIEW);

        begun.get(0).complete(false);

        assertThat(begun).hasSize(2);
        assertThat(claims.any()).isFalse();
        assertThat(woken).isEqualTo(1);
    }

    @Test
    void emptyListStillAsksTheNodes() {
        claims.add(List.of(), VIEW);

        assertThat(begun).hasSize(1);
    }

    @Override
    public Future<?> after(long millis, Runnable action) {
        timers.add(action);
        return new CompletableFuture<>();
    }

    @Override
    public Executor control() {
        throw new UnsupportedOperationException();
    }

    @Override
    public ScheduledExecutorService scheduler() {
        throw new UnsupportedOperationException();
    }
}
