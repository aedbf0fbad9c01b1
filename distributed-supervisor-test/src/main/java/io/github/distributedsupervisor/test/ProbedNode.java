package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.internal.host.HostParts;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The node of a child that is tested alone. It always has its lease, and knows no declarations or other nodes. */
final class ProbedNode implements HostParts.Node {

    /** The defaults, without limits on sizes. */
    static final Settings SETTINGS = new Settings(
            DistributedSupervisorBuilder.DEFAULT_CALL_TIMEOUT,
            DistributedSupervisorBuilder.DEFAULT_START_TIMEOUT,
            DistributedSupervisorBuilder.DEFAULT_HANDOFF_TIMEOUT,
            DistributedSupervisorBuilder.DEFAULT_DRAIN_TIMEOUT,
            DistributedSupervisorBuilder.DEFAULT_SWEEP_INTERVAL,
            DistributedSupervisorBuilder.DEFAULT_STABLE_AFTER,
            DistributedSupervisorBuilder.DEFAULT_MAX_CONCURRENT_MOVES,
            DistributedSupervisorBuilder.DEFAULT_MIN_RESIDENCY,
            DistributedSupervisorBuilder.DEFAULT_MAILBOX_CAPACITY,
            DistributedSupervisorBuilder.DEFAULT_MAX_IN_FLIGHT,
            SharedSpace.ENDLESS.limit(),
            SizeLimits.NONE,
            /* childThreads= */ 1,
            /* virtualThreads= */ false,
            /* backupCount= */ 0,
            /* restartIntensity= */ null,
            /* restartBackOff= */ null,
            Set.of(),
            PlacementStrategy.partitionOwner(),
            Quorum.majority(),
            null,
            DistributedSupervisorBuilder.DEFAULT_LEASE,
            /* historySize= */ 0,
            /* failoverSlice= */ 1,
            /* directNodes= */ 1,
            /* eventsSuppressed= */ false,
            DistributedSupervisorBuilder.DEFAULT_MAX_STREAMS);

    @Override
    public CompletableFuture<@Nullable Void> confirmation() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public @Nullable CompletableFuture<Optional<StoredSpec>> beforeStart(ChildRecord record) {
        return null;
    }

    @Override
    public @Nullable String nextNodeFor(ChildRecord record) {
        return null;
    }

    @Override
    public void replacedHasLeft(String name) {}

    @Override
    public boolean coordinates(String name) {
        return false;
    }

    @Override
    public void rests(String name) {}

    @Override
    public boolean announcesRuns(ChildRecord record) {
        return false;
    }
}
