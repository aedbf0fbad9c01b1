package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.internal.host.HostParts;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The node of a child that is tested alone. It always has its lease, and knows no declarations or other nodes. */
final class ProbedNode implements HostParts.Node {

    /** The defaults, without limits on sizes. */
    static final Settings SETTINGS = Settings.of(draft -> {
        draft.messageMemory = SharedSpace.ENDLESS.limit();
        draft.sizeLimits = SizeLimits.NONE;
        draft.childThreads = 1;
        draft.backupCount = 0;
        draft.historySize = 0;
    });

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
