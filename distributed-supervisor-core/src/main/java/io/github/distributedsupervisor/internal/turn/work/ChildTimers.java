package io.github.distributedsupervisor.internal.turn.work;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.turn.Work;
import java.time.Duration;
import java.util.Collections;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The timers of one incarnation. The scheduler fires them, but their actions run on the child's thread. */
public final class ChildTimers {

    private final Timer timer;
    private final Runnable wake;

    // created on first use, because most children have no timers
    private volatile @Nullable Deque<Entry> due;
    private volatile Set<Entry> active = Collections.emptySet();

    private volatile boolean closed;

    public ChildTimers(Timer timer, Runnable wake) {
        this.timer = timer;
        this.wake = wake;
    }

    private final class Entry implements ChildContext.Timer {
        private final Supplier<Work> work;
        private final boolean repeating;
        private final AtomicBoolean waiting = new AtomicBoolean();
        private volatile boolean cancelled;
        private volatile Timer.@Nullable Task future;

        Entry(Supplier<Work> work, boolean repeating) {
            this.work = work;
            this.repeating = repeating;
        }

        void fire() {
            if (!cancelled && waiting.compareAndSet(false, true)) {
                dueQueue().add(this);
                wake.run();
            }
        }

        @Nullable
        Work take() {
            waiting.set(false);
            if (!repeating) {
                active.remove(this);
            }
            return cancelled ? null : work.get();
        }

        @Override
        public void cancel() {
            cancelled = true;
            active.remove(this);
            Timer.Task scheduled = future;
            if (scheduled != null) {
                scheduled.cancel();
            }
        }
    }

    public ChildContext.Timer once(Duration delay, Runnable action) {
        Entry entry = new Entry(() -> Work.of(action), false);
        return register(entry, () -> timer.after(delay, entry::fire, entry::cancel));
    }

    /** Makes work due, which is made when the child is free. */
    public void now(Supplier<Work> work) {
        if (!closed) {
            new Entry(work, false).fire();
        }
    }

    /** Like {@link #now}, ahead of the timers that are due. On the child's thread. */
    void first(Supplier<Work> work) {
        if (!closed) {
            dueQueue().addFirst(new Entry(work, false));
        }
    }

    public ChildContext.Timer repeatedly(Duration initialDelay, Duration period, Runnable action) {
        Entry entry = new Entry(() -> Work.of(action), true);
        return register(entry, () -> timer.atFixedRate(initialDelay, period, entry::fire));
    }

    private Entry register(Entry entry, Supplier<Timer.Task> schedule) {
        dueQueue(); // also creates the set
        active.add(entry); // first, because it can fire at once
        try {
            entry.future = schedule.get();
        } catch (RuntimeException e) {
            active.remove(entry);
            throw e;
        }
        if (closed || entry.cancelled) {
            entry.cancel();
        }
        return entry;
    }

    /** Creates both collections if they do not exist. */
    private synchronized Deque<Entry> dueQueue() {
        Deque<Entry> queue = due;
        if (queue == null) {
            active = ConcurrentHashMap.newKeySet();
            queue = new ConcurrentLinkedDeque<>();
            due = queue;
        }
        return queue;
    }

    public boolean anyActive() {
        return !active.isEmpty() || anyDue();
    }

    public boolean anyDue() {
        Deque<Entry> queue = due;
        return queue != null && !queue.isEmpty();
    }

    /** The work of the next timer that is due; null when that was cancelled. On the child's thread. */
    public @Nullable Work takeNext() {
        Entry entry = dueQueue().poll();
        return entry == null ? null : entry.take();
    }

    public void close() {
        closed = true;
        active.forEach(Entry::cancel);
        if (anyDue()) {
            dueQueue().clear();
        }
    }
}
