package io.github.distributedsupervisor.internal.turn.process;

import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A request to stop a child. It waits for the current turn, and can be given up until the stop begins. Any thread. */
final class StopOrder {

    final StopReason reason;
    final boolean capture;
    final Shutdown shutdown;
    final CompletableFuture<RunningChild.Stopped> result = new CompletableFuture<>();
    private final AtomicBoolean decided = new AtomicBoolean();

    /** Used only by the thread that runs the child. */
    private boolean postponed;

    StopOrder(StopReason reason, boolean capture, Shutdown shutdown) {
        this.reason = reason;
        this.capture = capture;
        this.shutdown = shutdown;
    }

    /** Decides between beginning the stop and giving it up. Returns true only for the first call. */
    boolean decide() {
        return decided.compareAndSet(false, true);
    }

    /** Notes that it waits for open turns. Returns true only the first time, and only while it is undecided. */
    boolean postpone() {
        boolean first = !postponed && !decided.get();
        postponed = true;
        return first;
    }

    boolean callsOnStop() {
        return shutdown.mode() != Shutdown.Mode.BRUTAL_KILL;
    }

    void end(RunningChild.Stopped.End end, byte @Nullable [] state) {
        result.complete(new RunningChild.Stopped(end, state));
    }

    /**
     * Cancels the timers when the stop is done. Otherwise they would keep the child and its arguments in memory until
     * they fire.
     */
    void cancelWhenDone(List<Timer.Task> timers) {
        var unused = result.whenCompleteAsync((stopped, failure) -> timers.forEach(Timer.Task::cancel), Runnable::run);
    }

    Runnable unlessDone(Runnable action) {
        return () -> {
            if (!result.isDone()) {
                action.run();
            }
        };
    }
}
