package io.github.distributedsupervisor.internal.turn.process;

import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild.Stopped;
import io.github.distributedsupervisor.internal.turn.instance.ChildThread;
import io.github.distributedsupervisor.internal.turn.instance.Ending;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.instance.OwnerLink;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import io.github.distributedsupervisor.internal.turn.work.ChildTimers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ends one instance: by itself, or by an order of its host. It knows the {@link Stage} that the instance has reached. Any thread,
 * but the child's code and the waits for its open turns are left to the child's thread.
 */
final class ProcessEnd {

    /** An answer that is open for longer, such as that to a long poll, no longer keeps other messages out of a stop. */
    private static final Duration SHORT_ANSWER = Duration.ofSeconds(2);

    private enum Stage {
        /** {@code onStart} has not returned, or the host has not recorded that. */
        STARTING,
        /** Takes turns. */
        OPEN,
        /** {@code onStop} is about to run, or runs. */
        STOPPING,
        /** Has ended for its host. A thread may still run code that has ignored its interruption. */
        OVER
    }

    final StopLimits limits;
    volatile Shutdown shutdown = Shutdown.infinity();

    /** How it has ended by itself, unless it has terminated. */
    volatile @Nullable StopReason ownEnd;

    private final InstanceParts parts;
    private final ChildInstance instance;
    private final ChildTimers timers;
    private final Ending ending;
    private final OwnerLink link;
    private final ChildThread thread;
    private final Mailbox mailbox;
    private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.STARTING);
    private volatile boolean stopIsOrdered;
    private volatile @Nullable StopOrder canBeGivenUp;

    /** The stops that wait for open turns, or for the linked children. */
    private List<StopOrder> postponedStops = List.of();

    /** Whether its end goes on when its linked children have stopped. Used only by the child's thread. */
    private boolean awaitsLinked;

    /** Whether it was over before it got its thread, so that the next instance may run. Used only by that thread. */
    private boolean late;

    ProcessEnd(InstanceParts parts, ChildInstance instance, ChildTimers timers) {
        this.parts = parts;
        this.instance = instance;
        this.timers = timers;
        this.ending = parts.ending();
        this.link = parts.link();
        this.thread = parts.thread();
        this.mailbox = parts.mailbox();
        this.limits = new StopLimits(parts.services().timer(), thread.slot, ending);
    }

    void open() {
        stage.compareAndSet(Stage.STARTING, Stage.OPEN);
    }

    void threadBegins() {
        late = isOver();
    }

    /** Like {@link #afterLinked}, for an end that no stop limits. */
    void afterLinkedInTime(StopReason reason, Runnable rest) {
        CompletableFuture<?> stopped = instance.links.stopAll(reason);
        if (!stopped.isDone()) {
            List<Timer.Task> timers = limits.start(shutdown, instance.links::hurry, () -> {});
            var unused = stopped.thenRunAsync(() -> timers.forEach(Timer.Task::cancel), Runnable::run);
        }
        afterLinked(reason, () -> {
            if (!isOver() && !instance.links.whenIdle().isDone()) {
                link.owner().abandoned(link.process());
            }
            rest.run();
        });
    }

    /** Stops the linked children, and then runs the rest of an end on the child's thread. No thread waits meanwhile. */
    private void afterLinked(StopReason reason, Runnable rest) {
        CompletableFuture<?> stopped = instance.links.stopAll(reason);
        if (stopped.isDone()) {
            rest.run();
            return;
        }
        awaitsLinked = true;
        ending.hear(Ending.Heard.NOBODY);
        var unused = stopped.thenRunAsync(
                () -> {
                    thread.order(() -> {
                        awaitsLinked = false;
                        rest.run();
                    });
                    thread.wakeOnReserve();
                },
                Runnable::run);
    }

    // ---- ending by itself

    /** Ends the child if it has asked for that or has crashed. Returns whether there may be more to do. */
    boolean ifRequested() {
        if (isOver()) {
            return !thread.orders().isEmpty();
        }
        if (instance.turns.open.any() && !(parts.child().traits().reentrant() && ending.crashed())) {
            if (ending.isRequested()) {
                instance.turns.open.limit();
            }
            return !thread.orders().isEmpty();
        }
        if (ending.isRequested() && isOpen()) {
            beginStop();
            if (!ending.crashed()) {
                ownEnd = StopReason.NORMAL;
            } else if (ending.kind().counts() && !ending.wasInterrupted()) { // else a stop has probably caused it
                ownEnd = StopReason.CRASHED;
            }
            afterLinkedInTime(ending.reason(), this::endByItself);
        }
        return true;
    }

    private void endByItself() {
        if (isOver()) {
            return; // a stop has abandoned it, and does the rest
        }
        LimitedMethod stopping = new LimitedMethod(limits);
        // onStop runs anyway when a child stops by itself
        boolean brutal = shutdown.mode() == Shutdown.Mode.BRUTAL_KILL;
        stopping.limit(brutal ? Shutdown.timeout(StopLimits.BRUTAL_TIMEOUT) : shutdown, () -> {
            finish();
            link.owner().abandoned(link.process());
            link.owner().ended(link.process(), ending.reason(), ending.failure());
        });
        instance.end();
        if (stopping.end()) {
            finish();
            link.owner().ended(link.process(), ending.reason(), ending.failure());
        }
    }

    // ---- stopping by order

    /** See {@link RunningChild#stop}. */
    CompletableFuture<Stopped> order(StopOrder stop, @Nullable Duration giveUpAfter) {
        stopIsOrdered = true;
        Runnable order = () -> {
            thread.order(() -> stop(stop));
            thread.wakeOnReserve();
        };
        if (instance.attempts != null && giveUpAfter != null) {
            Runnable resume = instance.attempts.holdWhenIdle(order);
            stop.cancelWhenDone(List.of(resume::run));
        } else {
            order.run();
        }
        if (giveUpAfter != null) {
            canBeGivenUp = stop;
            stop.cancelWhenDone(List.of(limits.after(giveUpAfter, () -> giveUp(stop))));
        } else {
            limit(stop);
        }
        return stop.result;
    }

    private void stop(StopOrder stop) {
        if (!isOver() && instance.turns.open.any()) {
            postpone(stop);
            return;
        }
        ifRequested(); // the child may have asked for its end before this stop
        if (awaitsLinked) {
            keepForLater(stop);
        } else if (isOver()) {
            if (!stop.result.isDone()) { // a stop that was given up must leave the mailbox to the next instance
                mailbox.stopBegins();
            }
            disposeOfAbandoned(stop);
            stop.end(Stopped.End.DONE, null);
        } else if (stop.decide()) {
            mailbox.stopBegins();
            limit(stop);
            beginStop();
            afterLinked(stop.reason, () -> captureAndStop(stop));
        }
    }

    private void captureAndStop(StopOrder stop) {
        if (isOver()) {
            stop(stop); // it was abandoned meanwhile
            return;
        }
        byte[] state = instance.captureAndStop(stop.reason, stop.capture, stop.callsOnStop());
        finish();
        // while the code of a linked child still runs, its successor must not start on another node
        stop.end(instance.links.whenIdle().isDone() ? Stopped.End.DONE : Stopped.End.ABANDONED, state);
    }

    private void keepForLater(StopOrder stop) {
        postponedStops = Stream.concat(postponedStops.stream(), Stream.of(stop))
                .filter(each -> !each.result.isDone())
                .toList();
    }

    /**
     * Lets a stop wait for the open turns. A reentrant child handles messages meanwhile. New ones first wait for a moment,
     * so that short answers can end without being followed by others.
     */
    private void postpone(StopOrder stop) {
        keepForLater(stop);
        if (parts.child().traits().reentrant() && stop.postpone()) {
            mailbox.pause();
            stop.cancelWhenDone(
                    List.of(limits.after(SHORT_ANSWER.minus(instance.turns.open.ageOfOldest()), mailbox::endPause)));
        }
    }

    void continueStops() {
        List<StopOrder> stops = postponedStops;
        if (!stops.isEmpty() && !awaitsLinked && !instance.turns.open.any()) {
            postponedStops = List.of();
            stops.forEach(this::stop);
        }
    }

    /** Stops a child that was abandoned and whose method has returned since. Does nothing for any other child. */
    private void disposeOfAbandoned(StopOrder stop) {
        if (parts.child().isDisposed()) {
            return;
        }
        if (ending.terminates() && parts.child().isDurable()) {
            ending.takeBack(); // its tombstone would lack the receipt
        }
        if (ending.isRequested() && !ending.crashed()) {
            ownEnd = StopReason.NORMAL; // it has finished its work after all
        }
        instance.stop(stop.reason, stop.callsOnStop() && !late);
    }

    /** When the time is over, the child is interrupted. After twice the time, it is abandoned. */
    private void limit(StopOrder stop) {
        Runnable interruption = () -> {
            var unused = instance.links.stopAll(stop.reason); // they do not wait for a parent that hangs
            hurry();
        };
        stop.cancelWhenDone(
                limits.start(stop.shutdown, stop.unlessDone(interruption), stop.unlessDone(() -> abandon(stop))));
    }

    void hurry() {
        if (instance.attempts != null) {
            instance.attempts.interrupt();
        }
        instance.links.hurry();
        limits.interrupt();
        thread.order(instance.turns.open::cutShort);
        thread.wakeOnReserve();
    }

    /** Ends a child whose thread does not return. */
    private void abandon(StopOrder stop) {
        // the child may already have stopped by itself and been abandoned
        Stopped.End end = isOver() ? Stopped.End.DONE : Stopped.End.ABANDONED;
        mailbox.stopBegins();
        finish();
        stop.end(end, null);
    }

    boolean giveUp() {
        StopOrder stop = canBeGivenUp;
        return stop != null && giveUp(stop);
    }

    /** Returns false when the stop has begun or was given up before. */
    private boolean giveUp(StopOrder stop) {
        boolean now = stop.decide();
        if (now) {
            stop.end(isOver() ? Stopped.End.DONE : Stopped.End.GIVEN_UP, null);
        }
        return now;
    }

    private void beginStop() {
        stage.updateAndGet(current -> current == Stage.OVER ? current : Stage.STOPPING);
        instance.turns.queue.release();
        instance.turns.open.cutShort();
        timers.close();
    }

    void finish() {
        stage.set(Stage.OVER);
        ending.hear(Ending.Heard.OWN_THREAD);
        timers.close();
        instance.abandon();
        if (!instance.links.stopAll(StopReason.CRASHED).isDone()) { // only after a start that was abandoned
            instance.links.hurry();
        }
    }

    boolean isOpen() {
        return stage.get() == Stage.OPEN;
    }

    boolean isOver() {
        return stage.get() == Stage.OVER;
    }

    boolean isOrdered() {
        return stopIsOrdered;
    }
}
