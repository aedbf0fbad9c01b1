package io.github.distributedsupervisor.internal.turn.process;

import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** A method of a child with a time limit. It either returns in time or is abandoned. Thread-safe. */
final class LimitedMethod {

    private final StopLimits limits;
    private final AtomicBoolean over = new AtomicBoolean();
    private volatile List<Timer.Task> timers = List.of();

    LimitedMethod(StopLimits limits) {
        this.limits = limits;
    }

    /** Marks the method as ended. Returns true only for the first call; that caller then reports the result. */
    boolean end() {
        boolean first = over.compareAndSet(false, true);
        cancelTimers();
        return first;
    }

    /** Cancels the timers. Otherwise they would keep the child and its arguments in memory until they fire. */
    private void cancelTimers() {
        timers.forEach(timer -> timer.cancel());
    }

    boolean isOver() {
        return over.get();
    }

    /**
     * Starts the time limit.
     *
     * @param giveUp runs when the method ignores its interruption; its thread still runs the method
     */
    void limit(Shutdown shutdown, Runnable giveUp) {
        timers = limits.start(
                shutdown,
                () -> {
                    if (!isOver()) {
                        limits.interrupt();
                    }
                },
                () -> {
                    if (end()) {
                        limits.interrupt(); // the method may have begun after the first interruption
                        giveUp.run();
                    }
                });
        if (isOver()) {
            cancelTimers();
        }
    }
}
