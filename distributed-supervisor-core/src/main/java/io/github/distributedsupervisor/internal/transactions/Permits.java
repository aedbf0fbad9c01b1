package io.github.distributedsupervisor.internal.transactions;

import java.util.ArrayDeque;
import java.util.Deque;

/** Limits the connections that turns hold. The others wait in their order, and without a thread. Any thread. */
public final class Permits {

    private final Deque<Runnable> waiting = new ArrayDeque<>();
    /** Turns that have run their method. They block a thread, so they get every other permit. */
    private final Deque<Runnable> finishing = new ArrayDeque<>();

    private boolean finishingIsNext;
    private int free;

    public Permits(int count) {
        this.free = count;
    }

    /** Takes a permit and returns true. Otherwise {@code granted} gets one later, and must not block. */
    public boolean acquire(Runnable granted) {
        return acquire(granted, waiting);
    }

    /** Like {@link #acquire}, for a turn that has run its method. */
    public boolean acquireToFinish(Runnable granted) {
        return acquire(granted, finishing);
    }

    private synchronized boolean acquire(Runnable granted, Deque<Runnable> queue) {
        if (free == 0) {
            queue.add(granted);
            return false;
        }
        free--;
        return true;
    }

    public void release() {
        Runnable next;
        synchronized (this) {
            finishingIsNext = !finishingIsNext;
            next = (waiting.isEmpty() || (finishingIsNext && !finishing.isEmpty()) ? finishing : waiting).poll();
            free += next == null ? 1 : 0;
        }
        if (next != null) {
            next.run();
        }
    }
}
