package io.github.distributedsupervisor.test.internal.probe;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Lets one calling thread at a time run the children of a test. */
public final class CallingThreads {

    private static final long LONGEST_WAIT_SECONDS = 60;

    private enum Stage {
        OUTSIDE,
        /** Like {@link #OUTSIDE}, but the thread leaves waiting work for later. */
        DEFERRING,
        /** The thread has the lock, or works for one that has it. */
        INSIDE,
        IN_TURN,
        /** A turn sends something for which it does not wait. */
        TELLING
    }

    @SuppressWarnings("ThreadLocalUsage") // one for each application
    private final ThreadLocal<Stage> stage = ThreadLocal.withInitial(() -> Stage.OUTSIDE);

    private final ReentrantLock lock = new ReentrantLock();
    private final AtomicBoolean workWaits = new AtomicBoolean();
    private final Executor apart;
    private final Executor nested;
    private final Runnable settle;

    /**
     * @param apart runs turns without what their caller has bound to the thread
     * @param nested runs the turns that a turn causes on another thread, and waits for them
     * @param settle runs all work that waits
     */
    public CallingThreads(Executor apart, Executor nested, Runnable settle) {
        this.nested = nested;
        this.apart = apart;
        this.settle = settle;
    }

    /** Makes a thread that runs {@code added} after each new task, before anything else. */
    public TestThread newThread(Runnable added) {
        return new TestThread(turns -> run(() -> runTurns(turns)), () -> {
            added.run();
            workWaits.set(true);
            settleIfFree();
        });
    }

    public boolean isInTurn() {
        return stage.get() == Stage.IN_TURN;
    }

    public void run(Runnable action) {
        get(returning(action));
    }

    /** Returns when the children have nothing more to do, unless one of them is the caller. */
    public <T> T get(Supplier<T> action) {
        if (stage.get() != Stage.OUTSIDE && stage.get() != Stage.DEFERRING) {
            return action.get();
        }
        acquire();
        try {
            return in(Stage.INSIDE, action);
        } finally {
            settleAndUnlock();
            settleIfFree();
        }
    }

    /** The receiver runs after the turn that sends, so that it can call back. */
    public void tell(Runnable send) {
        in(isInTurn() ? Stage.TELLING : stage.get(), returning(send));
    }

    /** Runs an action that holds a lock which turns need. The turns that it causes run afterwards. */
    public void beforeTurns(Runnable action) {
        in(stage.get() == Stage.OUTSIDE ? Stage.DEFERRING : stage.get(), returning(action));
        settleIfFree();
    }

    private void acquire() {
        try {
            if (!lock.tryLock(LONGEST_WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException(
                        "without a cluster, one thread at a time runs children, and another one has not finished: "
                                + lock
                                + ". If a child waits for this thread, remove @AutoConfigureTestSupervisor from the test");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while another thread ran children", e);
        }
    }

    /** A thread that brings an event or completes a future must not wait, because a child may be waiting for that thread. */
    private void settleIfFree() {
        while (stage.get() == Stage.OUTSIDE && workWaits.get() && lock.tryLock()) {
            settleAndUnlock();
        }
    }

    private void settleAndUnlock() {
        try {
            while (workWaits.getAndSet(false)) {
                in(Stage.INSIDE, returning(settle));
            }
        } finally {
            lock.unlock();
        }
    }

    private void runTurns(Runnable turns) {
        Runnable marked = () -> in(Stage.IN_TURN, returning(turns));
        switch (stage.get()) {
            case OUTSIDE, DEFERRING, INSIDE -> apart.execute(marked);
            // the turn that calls has bound much to its thread
            case IN_TURN -> nested.execute(marked);
            case TELLING -> {}
        }
    }

    private <T> T in(Stage next, Supplier<T> action) {
        Stage before = stage.get();
        stage.set(next);
        try {
            return action.get();
        } finally {
            stage.set(before);
        }
    }

    private static Supplier<Boolean> returning(Runnable action) {
        return () -> {
            action.run();
            return true;
        };
    }
}
