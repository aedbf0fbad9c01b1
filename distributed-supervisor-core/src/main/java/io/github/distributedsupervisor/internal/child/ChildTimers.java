package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.ChildContext;
import java.time.Duration;
import java.util.Collections;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The timers of one incarnation. The scheduler fires them, but their actions run on the child's thread. */
final class ChildTimers {

    private final ScheduledExecutorService scheduler;
    private final Runnable wake;

    // created on first use, because most children have no timers
    private volatile @Nullable Queue<Timer> due;
    private volatile Set<Timer> active = Collections.emptySet();

    private volatile boolean closed;

    ChildTimers(ScheduledExecutorService scheduler, Runnable wake) {
        this.scheduler = scheduler;
        this.wake = wake;
    }

    private final class Timer implements ChildContext.Timer {
        private final Runnable action;
        private final boolean repeating;
        private final AtomicBoolean waiting = new AtomicBoolean();
        private volatile boolean cancelled;
        private volatile @Nullable Future<?> future;

        Timer(Runnable action, boolean repeating) {
            this.action = action;
            this.repeating = repeating;
        }

        void fire() {
            if (!cancelled && waiting.compareAndSet(false, true)) {
                dueQueue().add(this);
                wake.run();
            }
        }

        void run() {
            waiting.set(false);
            if (!repeating) {
                active.remove(this);
            }
            if (!cancelled) {
                action.run();
            }
        }

        @Override
        public void cancel() {
            cancelled = true;
            active.remove(this);
            Future<?> scheduled = future;
            if (scheduled != null) {
                scheduled.cancel(false);
            }
        }
    }

    ChildContext.Timer once(Duration delay, Runnable action) {
        Timer timer = new Timer(action, false);
        return register(timer, () -> scheduler.schedule(timer::fire, delay.toNanos(), TimeUnit.NANOSECONDS));
    }

    /** Runs an action as soon as the child is free. */
    void now(Runnable action) {
        if (!closed) {
            new Timer(action, false).fire();
        }
    }

    ChildContext.Timer repeatedly(Duration initialDelay, Duration period, Runnable action) {
        Timer timer = new Timer(action, true);
        return register(
                timer,
                () -> scheduler.scheduleAtFixedRate(
                        timer::fire, initialDelay.toNanos(), period.toNanos(), TimeUnit.NANOSECONDS));
    }

    private Timer register(Timer timer, Supplier<Future<?>> schedule) {
        dueQueue(); // also creates the set
        active.add(timer); // first, because it can fire at once
        try {
            timer.future = schedule.get();
        } catch (RuntimeException e) {
            active.remove(timer);
            throw e;
        }
        if (closed || timer.cancelled) {
            timer.cancel();
        }
        return timer;
    }

    /** Creates both collections if they do not exist. */
    private synchronized Queue<Timer> dueQueue() {
        Queue<Timer> queue = due;
        if (queue == null) {
            active = ConcurrentHashMap.newKeySet();
            queue = new ConcurrentLinkedQueue<>();
            due = queue;
        }
        return queue;
    }

    boolean anyActive() {
        return !active.isEmpty() || anyDue();
    }

    boolean anyDue() {
        Queue<Timer> queue = due;
        return queue != null && !queue.isEmpty();
    }

    /** Runs the next timer that is due, on the child's thread. */
    void runNext() {
        Timer timer = dueQueue().poll();
        if (timer != null) {
            timer.run();
        }
    }

    void close() {
        closed = true;
        active.forEach(Timer::cancel);
        if (anyDue()) {
            dueQueue().clear();
        }
    }
}
