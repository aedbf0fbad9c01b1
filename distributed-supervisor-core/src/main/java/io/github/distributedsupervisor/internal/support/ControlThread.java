package io.github.distributedsupervisor.internal.support;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The control thread of a node, and its timers. The host of the children needs no other threads. */
public interface ControlThread {

    /** The control thread. It starts, stops and moves the children of this node. Nothing may block it. */
    Executor control();

    /** Runs timers. Their tasks must be short. */
    ScheduledExecutorService scheduler();

    /** Runs an action on the control thread after a delay. Does nothing when the supervisor is closed. */
    default Future<?> after(long millis, Runnable action) {
        try {
            return scheduler().schedule(() -> control().execute(action), millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
