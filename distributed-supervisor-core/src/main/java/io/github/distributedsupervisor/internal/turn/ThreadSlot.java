package io.github.distributedsupervisor.internal.turn;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Knows which thread runs a child at the moment, so that no interruption reaches the next user of that thread. */
final class ThreadSlot {

    private @Nullable Thread thread;
    private @Nullable CompletableFuture<@Nullable Void> idle;
    private boolean watched;

    /** Begins a turn on the current thread. Returns whether it is the first since {@link #watch}. */
    synchronized boolean enter() {
        thread = Thread.currentThread();
        boolean first = watched;
        watched = false;
        return first;
    }

    void leave() {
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
    synchronized boolean watch() {
        watched = true;
        return thread != null;
    }

    synchronized StackTraceElement[] stack() {
        return thread == null ? new StackTraceElement[0] : thread.getStackTrace();
    }

    synchronized CompletableFuture<@Nullable Void> whenIdle() {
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

    synchronized void interrupt() {
        if (thread != null) {
            thread.interrupt();
        }
    }
}
