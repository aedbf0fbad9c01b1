package io.github.distributedsupervisor.internal.turn.process;

import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.turn.hosting.LinkedChildren;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives one instance its {@link LinkedChildren} when it starts the first, unless it has begun to stop. Any thread. */
final class Links {

    private static final CompletableFuture<@Nullable Void> DONE = CompletableFuture.completedFuture(null);

    private volatile @Nullable LinkedChildren children;
    private boolean closed;

    /** Null when the instance has begun to stop. */
    synchronized @Nullable LinkedChildren open(Supplier<LinkedChildren> first) {
        if (children == null && !closed) {
            children = first.get();
        }
        return closed ? null : children;
    }

    boolean stop(ChildRef child) {
        LinkedChildren all = children;
        return all != null && all.stop(child);
    }

    CompletableFuture<@Nullable Void> stopAll(StopReason reason) {
        synchronized (this) {
            closed = true;
        }
        LinkedChildren all = children;
        return all == null ? DONE : all.stopAll(reason);
    }

    void hurry() {
        LinkedChildren all = children;
        if (all != null) {
            all.hurry();
        }
    }

    void wake() {
        LinkedChildren all = children;
        if (all != null) {
            all.wake();
        }
    }

    boolean areActive() {
        LinkedChildren all = children;
        return all != null && all.isActive();
    }

    CompletableFuture<@Nullable Void> whenIdle() {
        LinkedChildren all = children;
        return all == null ? DONE : all.whenIdle();
    }
}
