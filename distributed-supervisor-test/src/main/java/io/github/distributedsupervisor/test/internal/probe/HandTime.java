package io.github.distributedsupervisor.test.internal.probe;

import io.github.distributedsupervisor.internal.support.ControlThread;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.time.Duration;
import java.util.Comparator;
import java.util.Queue;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A clock and scheduler for tests. Time passes only when a test calls {@link #pass}. Tasks that become due run on the
 * thread of the test.
 */
public final class HandTime extends ScheduledThreadPoolExecutor implements Time, ControlThread {

    private static final long BEGIN_MILLIS = 1_767_225_600_000L; // 2026-01-01, so that all test runs are the same

    private final Queue<Task> tasks = new PriorityBlockingQueue<>(
            16, Comparator.<Task>comparingLong(task -> task.due).thenComparingLong(task -> task.number));
    private final TestThread control = new TestThread();
    private volatile long beginMillis;
    private final Executor aroundControl;
    private volatile long nanos;
    private long count;

    /** Creates a clock. No time has passed yet. */
    public HandTime() {
        this(BEGIN_MILLIS, Runnable::run);
    }

    /** Creates a clock whose control tasks run inside {@code aroundControl}. */
    public HandTime(long beginMillis, Executor aroundControl) {
        super(0);
        this.aroundControl = aroundControl;
        this.beginMillis = beginMillis;
    }

    /** Returns a clock with the same time, and without tasks. */
    public HandTime copy() {
        HandTime copy = new HandTime(beginMillis, aroundControl);
        copy.nanos = nanos;
        return copy;
    }

    /** Changes the date and time that the clock shows. No time passes for its tasks. */
    public void set(long epochMillis) {
        beginMillis = epochMillis - millis();
    }

    private final class Task extends FutureTask<Void> implements ScheduledFuture<Void> {
        private final long period;
        private final long number = count++;
        private long due;

        Task(Runnable action, long due, long period) {
            super(action, null);
            this.due = due;
            this.period = period;
        }

        void fire() {
            if (period == 0) {
                run();
            } else if (runAndReset()) {
                due += period;
                tasks.add(this);
            }
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(due - nanos, TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }

    /**
     * Lets time pass, and runs the tasks that become due, each at its own time.
     *
     * @param afterEach runs after each of these tasks
     */
    public void pass(Duration duration, Runnable afterEach) {
        long end = nanos + duration.toNanos();
        Task next = tasks.peek();
        while (next != null && next.due <= end) {
            tasks.remove(next);
            nanos = Math.max(nanos, next.due);
            next.fire();
            afterEach.run();
            next = tasks.peek();
        }
        nanos = Math.max(nanos, end); // a task may have let time pass too
    }

    /** When the next task is due, rounded up to milliseconds since the epoch. */
    public long nextMillis() {
        Task next = tasks.peek();
        return next == null ? Long.MAX_VALUE : beginMillis + (next.due + 999_999) / 1_000_000;
    }

    /** Runs each task at once, because a child waits for them when it saves a checkpoint. */
    @Override
    public Timer control() {
        return timer().on(task -> aroundControl.execute(() -> {
            synchronized (control) {
                control.execute(task);
                control.runAll();
            }
        }));
    }

    @Override
    public Timer timer() {
        return new Timer(this);
    }

    @Override
    public long epochMillis() {
        return beginMillis + millis();
    }

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable action, long delay, TimeUnit unit) {
        return add(new Task(action, nanos + unit.toNanos(delay), 0));
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable action, long first, long period, TimeUnit unit) {
        return add(new Task(action, nanos + unit.toNanos(first), unit.toNanos(period)));
    }

    private Task add(Task task) {
        tasks.add(task);
        return task;
    }
}
