package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.internal.support.Time;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A clock and scheduler that tests move forward. Due tasks run on the thread of the test. */
final class HandDrivenTime extends ScheduledThreadPoolExecutor implements Time {

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::atNanos).thenComparingLong(Task::number));
    private long nanos;
    private long count;

    private record Task(long atNanos, long number, Runnable action) {}

    private final class Planned extends CompletableFuture<Void> implements ScheduledFuture<Void> {
        private final Task task;

        Planned(Task task) {
            this.task = task;
        }

        @Override
        public boolean cancel(boolean interrupt) {
            return tasks.remove(task);
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(task.atNanos - nanos, TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }

    HandDrivenTime(long nanos) {
        super(0);
        this.nanos = nanos;
    }

    void pass(Duration duration) {
        long end = nanos + duration.toNanos();
        while (!tasks.isEmpty() && tasks.element().atNanos <= end) {
            Task next = tasks.remove();
            nanos = Math.max(nanos, next.atNanos);
            next.action.run();
        }
        nanos = end;
    }

    /** Lets time pass in which no task runs, as in a frozen process. */
    void freeze(Duration duration) {
        nanos += duration.toNanos();
    }

    @Override
    public long epochMillis() {
        return 1_700_000_000_000L + millis();
    }

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable action, long delay, TimeUnit unit) {
        Task task = new Task(nanos + unit.toNanos(delay), count++, action);
        tasks.add(task);
        return new Planned(task);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable action, long first, long delay, TimeUnit unit) {
        return schedule(
                () -> {
                    action.run();
                    scheduleWithFixedDelay(action, delay, delay, unit);
                },
                first,
                unit);
    }
}
