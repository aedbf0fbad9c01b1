package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.child.RunningChild.Stopped;
import io.github.distributedsupervisor.internal.support.Timer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A request to stop a child. It waits until the current message is handled and answered. Then it stops the child,
 * unless it was cancelled before. The time limits of the shutdown apply.
 */
final class StopOrder implements Runnable {

    /** An answer that is open for longer, such as that to a long poll, no longer keeps other messages out. */
    private static final Duration SHORT_ANSWER = Duration.ofSeconds(2);

    private final ChildProcess process;
    private final StopReason reason;
    private final boolean capture;
    private final Shutdown shutdown;
    private final CompletableFuture<Stopped> result = new CompletableFuture<>();
    private final AtomicBoolean decided = new AtomicBoolean();
    /** Used only by the thread that runs the child. */
    private boolean postponed;

    StopOrder(ChildProcess process, StopReason reason, boolean capture, Shutdown shutdown) {
        this.process = process;
        this.reason = reason;
        this.capture = capture;
        this.shutdown = shutdown;
    }

    CompletableFuture<Stopped> result() {
        return result;
    }

    /** Stops the child. Runs on the child's thread. */
    @Override
    public void run() {
        if (!process.isOver() && process.postpones(this)) {
            serveWhileWaiting();
            return;
        }
        process.endIfRequested(); // the child may have asked for its end before this stop
        boolean callOnStop = shutdown.mode() != Shutdown.Mode.BRUTAL_KILL;
        if (process.isOver()) {
            if (!result.isDone()) { // a stop that was given up must leave the mailbox to the next instance
                process.mailbox().stopBegins();
            }
            process.disposeOfAbandoned(reason, callOnStop);
            result.complete(new Stopped(Stopped.End.DONE, null));
            return;
        }
        if (!decided.compareAndSet(false, true)) {
            return;
        }
        process.mailbox().stopBegins();
        limit();
        byte[] state = process.end(reason, capture, callOnStop);
        result.complete(new Stopped(Stopped.End.DONE, state));
    }

    /**
     * Lets a reentrant child handle messages while this stop waits for its open answers. New messages first wait for a
     * moment, so that short answers can end without being followed by others.
     */
    private void serveWhileWaiting() {
        if (postponed || decided.get() || !process.isReentrant()) {
            return;
        }
        postponed = true;
        Mailbox mailbox = process.mailbox();
        mailbox.pause();
        cancelWhenDone(List.of(process.after(SHORT_ANSWER.minus(process.ageOfOpenAnswers()), mailbox::endPause)));
    }

    /** Returns false when the stop has begun or was given up before. */
    boolean giveUp() {
        boolean now = decided.compareAndSet(false, true);
        if (now) {
            result.complete(new Stopped(process.isOver() ? Stopped.End.DONE : Stopped.End.GIVEN_UP, null));
        }
        return now;
    }

    /**
     * Starts the time limit. When it is over, the child is interrupted. After twice the time, the child is abandoned.
     */
    void limit() {
        cancelWhenDone(process.limit(shutdown, unlessDone(process::hurry), unlessDone(this::abandon)));
    }

    /**
     * Cancels the timers when the stop is done. Otherwise they would keep the child and its arguments in memory until
     * they fire.
     */
    void cancelWhenDone(List<Timer.Task> timers) {
        result.whenCompleteAsync((stopped, failure) -> timers.forEach(timer -> timer.cancel()), Runnable::run);
    }

    private void abandon() {
        // the child may already have stopped by itself and been abandoned
        Stopped.End end = process.isOver() ? Stopped.End.DONE : Stopped.End.ABANDONED;
        process.mailbox().stopBegins();
        process.abandon();
        result.complete(new Stopped(end, null));
    }

    private Runnable unlessDone(Runnable action) {
        return () -> {
            if (!result.isDone()) {
                action.run();
            }
        };
    }
}
