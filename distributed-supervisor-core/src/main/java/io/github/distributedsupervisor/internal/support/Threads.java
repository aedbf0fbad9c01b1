package io.github.distributedsupervisor.internal.support;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The threads of a node. */
public interface Threads extends ControlThread {

    /** The control thread if its current task takes so long that nobody should wait for it, otherwise null. */
    @Nullable
    Thread hangingControl();

    default boolean controlHangs() {
        return hangingControl() != null;
    }

    /** Completes with true when the action succeeds in time, and with false when it fails or the time is over. */
    default CompletableFuture<Boolean> within(long millis, CompletableFuture<?> action) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        Future<?> limit = scheduler().schedule(() -> result.complete(false), millis, TimeUnit.MILLISECONDS);
        action.whenCompleteAsync(
                (done, failure) -> {
                    limit.cancel(false);
                    result.complete(failure == null);
                },
                Runnable::run);
        return result;
    }

    /** Creates a thread for one kind of task. Drops tasks that it gets after the supervisor was closed. */
    ScheduledExecutorService ownThread(String role);

    /** Reads many records of the grid at once. A read that takes too long is interrupted. */
    Executor readers();

    /** Calls the store. Rejects a call when all its threads wait for earlier ones. */
    Executor store();

    /** Answers queries about children. Rejects them when too many are waiting. */
    Executor queries();

    /** Compares all children of this node with the records. Separate, because this would delay queries. */
    Executor audits();
}
