package io.github.distributedsupervisor.internal.support;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs actions on one executor, at once or after a delay. All delays and time limits of a node use this class, so the
 * simulation and the test kit control them through the scheduler. Any thread.
 */
public final class Timer implements Executor {

    private final ScheduledExecutorService scheduler;

    /** Null when the actions run on the thread of the scheduler. */
    private final @Nullable Executor executor;

    /** Runs the actions on the thread of this scheduler. */
    public Timer(ScheduledExecutorService scheduler) {
        this(scheduler, null);
    }

    private Timer(ScheduledExecutorService scheduler, @Nullable Executor executor) {
        this.scheduler = scheduler;
        this.executor = executor;
    }

    /** A timer with the same clock that runs its actions on another executor. */
    public Timer on(Executor other) {
        return new Timer(scheduler, other);
    }

    /** An action that waits for its time. It stays in memory until it has run or is cancelled. */
    public interface Task {
        void cancel();
    }

    @Override
    public void execute(Runnable action) {
        (executor == null ? scheduler : executor).execute(action);
    }

    /** Runs an action after a delay. Does nothing when the supervisor is closed. */
    public Task after(long millis, Runnable action) {
        return after(Duration.ofMillis(millis), action, () -> {});
    }

    /** Runs an action after a delay. When the supervisor is closed, the calling thread runs the other one at once. */
    public Task after(Duration delay, Runnable action, Runnable ifClosed) {
        return plan(() -> scheduler.schedule(handedOver(action), nanos(delay), TimeUnit.NANOSECONDS), ifClosed);
    }

    /** Repeats an action with a pause in between, until the supervisor is closed. */
    public Task repeat(long firstMillis, long pauseMillis, Runnable action) {
        return plan(
                () -> scheduler.scheduleWithFixedDelay(
                        handedOver(action), firstMillis, pauseMillis, TimeUnit.MILLISECONDS),
                () -> {});
    }

    /** Repeats an action at a fixed rate, until the supervisor is closed. */
    public Task atFixedRate(Duration first, Duration period, Runnable action) {
        return plan(
                () -> scheduler.scheduleAtFixedRate(
                        handedOver(action), nanos(first), nanos(period), TimeUnit.NANOSECONDS),
                () -> {});
    }

    /** Runs an action if a future is not complete after a delay. */
    public void unlessDone(CompletableFuture<?> future, long millis, Runnable action) {
        if (!future.isDone()) {
            Task limit = after(millis, action);
            var unused = future.whenCompleteAsync((value, failure) -> limit.cancel(), Runnable::run);
        }
    }

    /** Fails a future with a {@link TimeoutException} if it is not complete after a delay. Returns the same future. */
    public <T extends @Nullable Object> CompletableFuture<T> limit(CompletableFuture<T> future, long millis) {
        unlessDone(
                future,
                millis,
                () -> future.completeExceptionally(new TimeoutException("no answer within " + millis + " ms")));
        return future;
    }

    /** Completes with true when a future succeeds in time, and with false when it fails or the time is over. */
    public CompletableFuture<Boolean> within(long millis, CompletableFuture<?> future) {
        CompletableFuture<Boolean> result = future.handleAsync((value, failure) -> failure == null, Runnable::run);
        unlessDone(result, millis, () -> result.complete(false));
        return result;
    }

    private Runnable handedOver(Runnable action) {
        return executor == null ? action : () -> execute(action);
    }

    private static long nanos(Duration duration) {
        return TimeUnit.NANOSECONDS.convert(duration); // does not overflow
    }

    private static Task plan(Supplier<Future<?>> scheduling, Runnable ifClosed) {
        try {
            Future<?> planned = scheduling.get();
            return () -> planned.cancel(false);
        } catch (RejectedExecutionException e) {
            ifClosed.run();
            return () -> {};
        }
    }
}
