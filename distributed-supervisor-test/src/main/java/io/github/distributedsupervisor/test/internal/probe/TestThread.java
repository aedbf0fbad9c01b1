package io.github.distributedsupervisor.test.internal.probe;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/** Collects tasks, and runs them on the thread that calls {@link #runAll}. */
public final class TestThread implements Executor {

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Executor runner;
    private final Runnable added;
    private volatile boolean running;

    public TestThread() {
        this(Runnable::run, () -> {});
    }

    /**
     * @param runner runs the waiting tasks before it returns, or leaves them for a later call
     * @param added called after each new task
     */
    public TestThread(Executor runner, Runnable added) {
        this.runner = runner;
        this.added = added;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        added.run();
    }

    /** Whether {@link #runAll} has something to do. */
    public boolean canRun() {
        return !running && !tasks.isEmpty();
    }

    /** Whether no task waits or runs. */
    public boolean isIdle() {
        return !running && tasks.isEmpty();
    }

    /** Whether a task runs now. */
    public boolean isRunning() {
        return running;
    }

    /** Runs all tasks, including those that are added by these tasks. Does nothing when a task calls it. */
    public void runAll() {
        if (canRun()) {
            runner.execute(this::drain);
        }
    }

    private void drain() {
        if (running) {
            return;
        }
        running = true;
        try {
            for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                task.run();
            }
        } finally {
            running = false;
        }
    }
}
