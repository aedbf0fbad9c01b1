package io.github.distributedsupervisor.internal.turn.instance;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Knows which thread runs a child at the moment, so that no interruption reaches the next user of that thread. */
public final class ThreadSlot {

    private @Nullable Thread thread;
    private @Nullable CompletableFuture<@Nullable Void> idle;
    private boolean watched;

    /** Begins a turn on the current thread. Returns whether it is the first since {@link #watch}. */
    public synchronized boolean enter() {
        thread = Thread.currentThread();
        boolean first = watched;
        watched = false;
        return first;
    }

    public void leave() {
        CompletableFuture<@Nullable Void> waited;
        synchronized (this) {
            thread = null;
            waited = idle;
            idle = null;
            Thread.interrupted();
        }
        if (waited != null) {
            waited.complete(null);
        }
    }

    /** Asks to hear of the next turn, and returns whether one runs now. */
    public synchronized boolean watch() {
        watched = true;
        return thread != null;
    }

    public synchronized StackTraceElement[] stack() {
        return thread == null ? new StackTraceElement[0] : thread.getStackTrace();
    }

    public synchronized CompletableFuture<@Nullable Void> whenIdle() {
        if (thread == null) {
            return CompletableFuture.completedFuture(null);
        }
        if (idle == null) {
            idle = new CompletableFuture<>();
        }
        return idle;
    }

    synchronized boolean isCurrent() {
        return Thread.currentThread().equals(thread);
    }

    public synchronized void interrupt() {
        if (thread != null) {
            thread.interrupt();
        }
    }
}
