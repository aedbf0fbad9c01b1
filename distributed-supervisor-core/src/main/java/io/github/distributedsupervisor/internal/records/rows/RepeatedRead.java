package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordStoreException;
import io.github.distributedsupervisor.internal.support.Timer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Repeats a read while the cluster changes. A failure of the database ends it, so that the caller learns the cause. */
@SuppressWarnings("FutureReturnValueIgnored") // each attempt completes the result or plans the next one
public record RepeatedRead(
        Supplier<CompletableFuture<@Nullable ChildRecord>> read,
        Timer timer,
        CompletableFuture<@Nullable ChildRecord> result) {

    private static final Duration PAUSE = Duration.ofMillis(50);

    public static CompletableFuture<@Nullable ChildRecord> of(
            Supplier<CompletableFuture<@Nullable ChildRecord>> read, Timer timer) {
        CompletableFuture<@Nullable ChildRecord> result = new CompletableFuture<>();
        new RepeatedRead(read, timer, result).attempt();
        return result;
    }

    private void attempt() {
        read.get()
                .whenCompleteAsync(
                        (record, failure) -> {
                            if (failure == null) {
                                result.complete(record);
                            } else if (failure.getCause() instanceof RecordStoreException cause) {
                                result.completeExceptionally(
                                        new ChildUnavailableException(String.valueOf(cause.getMessage())));
                            } else if (!result.isDone()) {
                                timer.after(
                                        PAUSE,
                                        this::attempt,
                                        () -> result.completeExceptionally(
                                                new IllegalStateException("the supervisor is closed", failure)));
                            }
                        },
                        Runnable::run);
    }
}
