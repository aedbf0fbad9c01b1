package io.github.distributedsupervisor.test.internal.probe;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/** Collects tasks, and runs them on the thread that calls {@link #runAll}. */
public final class TestThread implements Executor {

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private boolean running;

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    /** Whether a task runs now. */
    public boolean isRunning() {
        return running;
    }

    /** Runs all tasks, including those that are added by these tasks. Does nothing when a task calls it. */
    public void runAll() {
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
