package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Reads the records for the passes of the {@link ReconcileLoop}. Only on the thread of the loop.
 *
 * @param thread the thread of the loop
 * @param step continues the pass after a read, and ends it if the read has failed
 */
record PassReads(Executor readers, Timer thread, Consumer<Runnable> step) {

    static final long READ_MILLIS = 2_000;

    /**
     * Reads records on another thread, with a time limit. When a member dies, its answer may never come, and Hazelcast
     * would wait for a minute.
     */
    void read(Callable<List<ChildRecord>> query, Consumer<List<ChildRecord>> then) {
        CompletableFuture<List<ChildRecord>> answer = new CompletableFuture<>();
        FutureTask<Boolean> reading = new FutureTask<>(() -> {
            try {
                return answer.complete(query.call());
            } catch (Throwable e) {
                return answer.completeExceptionally(e);
            }
        });
        readers.execute(reading); // must be first: if this throws, nothing else may continue the pass
        Runnable giveUp = () -> {
            answer.completeExceptionally(
                    new TimeoutException("Hazelcast did not answer within " + READ_MILLIS + " ms"));
            reading.cancel(true);
        };
        Timer.Task limit = thread.after(READ_MILLIS, giveUp);
        answer.whenCompleteAsync(
                (records, failure) -> step.accept(() -> {
                    limit.cancel();
                    if (records == null) {
                        throw new IllegalStateException("cannot read the records", failure);
                    }
                    then.accept(records);
                }),
                thread);
    }
}
