package io.github.distributedsupervisor.internal.turn.process;

import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.turn.hosting.QueueOwner;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.instance.OwnerLink;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Starts one instance in two steps, of which each waits for the lease. Used on the child's thread only, except where noted. */
final class ProcessStart {

    private final InstanceParts parts;
    private final OwnerLink link;
    private final ChildInstance instance;
    private final ProcessEnd end;
    private final LimitedMethod starting;
    private final AtomicBoolean limited = new AtomicBoolean();

    /** The next step, until it runs. */
    private volatile @Nullable Runnable next;

    ProcessStart(InstanceParts parts, ChildInstance instance, ProcessEnd end) {
        this.parts = parts;
        this.link = parts.link();
        this.instance = instance;
        this.end = end;
        this.starting = new LimitedMethod(end.limits);
    }

    /** Can be called on any thread. */
    void order(byte @Nullable [] state) {
        Runnable first = () -> create(state);
        next = first;
        parts.thread().order(first);
    }

    /** Whether an order is a step of the start, nothing has ended the start, and this node may not run children now. Any thread. */
    boolean waitsForLease(Runnable order, boolean permitted) {
        return order.equals(next) && !permitted && !end.isOrdered() && !end.isOver();
    }

    /** Called before each order runs. */
    void before(Runnable order, boolean permitted) {
        if (order.equals(next)) {
            next = null;
            if (!permitted) {
                end.finish(); // a stop arrived before the start could go on
            }
        }
    }

    /** Leaves {@code onStart} to a step of its own, because the lease can end during this one. */
    private void create(byte @Nullable [] state) {
        if (end.isOver() || starting.isOver()) {
            return; // abandoned before it began
        }
        Throwable failure = instance.create(state);
        if (failure == null) {
            Runnable second = this::callOnStart;
            next = second;
            parts.thread().orders().addFirst(second);
        } else {
            report(failure);
        }
    }

    private void callOnStart() {
        if (end.isOver() || starting.isOver()) {
            parts.child().dispose();
            return;
        }
        if (parts.ending().wasInterrupted()) {
            Thread.currentThread().interrupt(); // the end of the last step has cleared it
        }
        report(instance.start());
    }

    private void report(@Nullable Throwable failure) {
        if (!starting.end() || end.isOver()) {
            Thread.interrupted(); // the interruption was for onStart, not for onStop
            instance.stop(StopReason.SUPERSEDED, failure == null);
        } else if (failure == null) {
            instance.attempts = parts.child().get() instanceof QueueOwner queue ? queue.attempts() : null;
            link.owner().started(link.process());
        } else {
            end.afterLinkedInTime(StopReason.CRASHED, () -> {
                end.finish();
                link.owner().failedToStart(link.process(), failure);
            });
        }
    }

    /** See {@link RunningChild#limitStart}. */
    void limit() {
        if (link.isConnected() && !starting.isOver() && limited.compareAndSet(false, true)) {
            starting.limit(end.shutdown, () -> {
                end.finish();
                parts.thread().wake(); // a start that waits for the lease disposes of its object
                link.owner().abandoned(link.process());
                Throwable failure = new SupervisorException("onStart did not return and ignored its interruption");
                link.owner().failedToStart(link.process(), failure);
            });
        }
    }
}
