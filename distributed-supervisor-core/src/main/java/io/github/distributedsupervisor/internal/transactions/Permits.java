package io.github.distributedsupervisor.internal.transactions;

import java.util.ArrayDeque;
import java.util.Queue;

/** Limits the connections that turns hold. The others wait in their order, and without a thread. Any thread. */
public final class Permits {

    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int free;

    public Permits(int count) {
        this.free = count;
    }

    /** Takes a permit and returns true. Otherwise {@code granted} gets one later, and must not block. */
    public synchronized boolean acquire(Runnable granted) {
        if (free == 0) {
            waiting.add(granted);
            return false;
        }
        free--;
        return true;
    }

    public void release() {
        Runnable next;
        synchronized (this) {
            next = waiting.poll();
            free += next == null ? 1 : 0;
        }
        if (next != null) {
            next.run();
        }
    }
}
