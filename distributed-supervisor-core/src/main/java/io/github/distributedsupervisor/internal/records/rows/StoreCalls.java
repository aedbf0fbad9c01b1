package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.support.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls the database with a time limit. After the limit the caller gets a failure, and only the thread of the
 * call still waits.
 */
public final class StoreCalls {

    /**
     * When a call that hangs is interrupted. This is much later than its time limit, because an interruption can close
     * an embedded database for the whole application.
     */
    private static final long INTERRUPT_MILLIS = 30_000;

    private final Executor threads;
    private final Timer timer;
    private final AtomicInteger underWay = new AtomicInteger();
    /**
     * The call that the current thread runs next. If the handler of a result starts another call, that call runs on the
     * same thread and needs no second one.
     */
    private final ThreadLocal<@Nullable AtomicReference<@Nullable Runnable>> next = new ThreadLocal<>();

    /**
     * @param threads run the calls; when all of them are busy, further calls fail at once
     * @param timer ends the wait for calls that hang, and interrupts them
     */
    public StoreCalls(Executor threads, Timer timer) {

        this.threads = threads;
        this.timer = timer;
    }

    /**
     * @param then receives the result or the failure, exactly once, on any thread
     */
    public <T> void call(
            long limitMillis, Supplier<@Nullable T> action, BiConsumer<@Nullable T, @Nullable Throwable> then) {
        CompletableFuture<@Nullable T> result = new CompletableFuture<>();
        FutureTask<?> task = new FutureTask<>(
                () -> {
                    try {
                        result.complete(action.get());
                    } catch (Throwable e) {
                        result.completeExceptionally(e);
                    } finally {
                        underWay.decrementAndGet();
                    }
                },
                null);
        result.whenCompleteAsync(
                (value, failure) -> {
                    if (failure instanceof TimeoutException) {
                        timer.after(INTERRUPT_MILLIS, () -> task.cancel(true));
                        then.accept(null, new TimeoutException("no answer within " + limitMillis + " ms"));
                    } else {
                        then.accept(value, failure);
                    }
                },
                Runnable::run);
        underWay.incrementAndGet();
        try {
            execute(task);
            timer.unlessDone(result, limitMillis, () -> result.completeExceptionally(new TimeoutException()));
        } catch (RejectedExecutionException | OutOfMemoryError e) { // the error means that no thread can be created
            // otherwise this thread could alternate for ever between a check that succeeds and a save that fails
            next.remove();
            underWay.decrementAndGet();
            result.completeExceptionally(
                    new IllegalStateException("all threads for the store are waiting for earlier calls", e));
        }
    }

    /** The number of calls that have not returned yet, including those that have timed out. */
    int underWay() {
        return underWay.get();
    }

    private void execute(Runnable task) {
        AtomicReference<@Nullable Runnable> own = next.get();
        if (own == null || !own.compareAndSet(null, task)) {
            threads.execute(() -> runWithFollowingCalls(task));
        }
    }

    private void runWithFollowingCalls(Runnable first) {
        AtomicReference<@Nullable Runnable> following = new AtomicReference<>();
        next.set(following);
        try {
            for (Runnable task = first; task != null; task = following.getAndSet(null)) {
                task.run();
            }
        } finally {
            next.remove();
        }
    }

    Timer timer() {
        return timer;
    }
}
