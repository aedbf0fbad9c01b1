package io.github.distributedsupervisor.internal.turn.instance;

import io.github.distributedsupervisor.internal.turn.hosting.ChildThreads;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Lends one instance a thread of the shared executor while it has work, so that its steps run one at a time. Any thread,
 * except where noted.
 */
public final class ChildThread {

    private static final AtomicIntegerFieldUpdater<ChildThread> STEPS =
            AtomicIntegerFieldUpdater.newUpdater(ChildThread.class, "steps");

    /** What the instance has to do. */
    public interface Steps {

        /** Runs the steps that are due. {@code watched} says whether somebody has asked to hear of the next work. */
        void runSteps(boolean watched);

        boolean anyLeft();
    }

    private enum Use {
        NONE,
        WAITS_FOR_THREAD,
        RUNS
    }

    private final ChildThreads threads;
    private final Steps work;
    private final Deque<Runnable> orders = new ConcurrentLinkedDeque<>();
    private final AtomicReference<Use> use = new AtomicReference<>(Use.NONE);
    public final ThreadSlot slot = new ThreadSlot();

    /** Counts the steps of this child. Never 0. Written only by the thread that runs the child. */
    private volatile int steps = 1;

    public ChildThread(ChildThreads threads, Steps work) {
        this.threads = threads;
        this.work = work;
    }

    /** Runs an action on the child's thread, ahead of timers and messages. */
    public void order(Runnable action) {
        orders.add(action);
        wake();
    }

    public Executor executor() {
        return threads.usual();
    }

    public Deque<Runnable> orders() {
        return orders;
    }

    public void wake() {
        if (use.compareAndSet(Use.NONE, Use.WAITS_FOR_THREAD)) {
            try {
                threads.usual().execute(this::run);
            } catch (RejectedExecutionException e) {
                use.set(Use.NONE); // the supervisor is closed
            }
        }
    }

    /** Lets the child stop although other children have taken all threads. */
    public void wakeOnReserve() {
        execute(threads.reserve(), this::run);
    }

    private static void execute(Executor executor, Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException e) {
            // the supervisor is closed
        }
    }

    private void run() {
        if (!use.compareAndSet(Use.WAITS_FOR_THREAD, Use.RUNS)) {
            return; // another thread has come first
        }
        boolean watched = slot.enter();
        try {
            work.runSteps(watched);
        } finally {
            slot.leave();
            use.set(Use.NONE);
            if (work.anyLeft()) {
                wake();
            }
        }
    }

    public boolean runs() {
        return use.get() == Use.RUNS;
    }

    public boolean isCurrent() {
        return slot.isCurrent();
    }

    public boolean isUrgent() {
        return threads.urgent();
    }

    public int step() {
        return steps;
    }

    /** On the child's thread. */
    public void countStep() {
        STEPS.lazySet(this, Math.max(1, steps + 1)); // runs for each message, so it must be cheap
    }
}
