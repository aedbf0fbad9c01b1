package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.test.ClusterNode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Starts the second node while programs hang on the first. About half of their children then belong there. */
final class Join {

    /** Exceeds the time that a stopping child or listener gets. A slow machine can only hide an interruption. */
    private static final long WATCH_SECONDS = 6;

    private final Supplier<ClusterNode> start;
    private final AtomicInteger missing;
    private final CompletableFuture<Boolean> over = new CompletableFuture<>();

    Join(Supplier<ClusterNode> start, int programs) {
        this.start = start;
        this.missing = new AtomicInteger(programs);
    }

    void arriveAndAwaitEnd() {
        missing.decrementAndGet();
        over.join();
    }

    void carryOut() {
        try {
            ClusterRunner.until("all programs hang", () -> missing.get() == 0);
            Clusters.withoutWeb(start);
        } finally {
            CompletableFuture.delayedExecutor(WATCH_SECONDS, TimeUnit.SECONDS, Runnable::run)
                    .execute(() -> over.complete(true));
        }
    }
}
