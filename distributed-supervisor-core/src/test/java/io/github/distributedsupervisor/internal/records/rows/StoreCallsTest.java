package io.github.distributedsupervisor.internal.records.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.support.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;

class StoreCallsTest {

    @Test
    void callFailsWhenNoThreadCanBeCreated() {
        Executor noThreads = task -> {
            throw new OutOfMemoryError("unable to create native thread");
        };
        ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
        try {
            StoreCalls calls = new StoreCalls(noThreads, new Timer(scheduler));
            CompletableFuture<Throwable> failure = new CompletableFuture<>();

            calls.call(1_000, () -> true, (found, problem) -> failure.complete(problem));

            assertThat(failure).isCompletedWithValueMatching(problem -> problem instanceof IllegalStateException);
            assertThat(calls.underWay()).isZero();
        } finally {
            scheduler.shutdownNow();
        }
    }
}
