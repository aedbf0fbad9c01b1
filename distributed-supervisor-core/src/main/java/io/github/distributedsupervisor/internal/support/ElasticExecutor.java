package io.github.distributedsupervisor.internal.support;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A thread pool that uses as few threads as possible. It starts tasks in order and limits how many run at the same
 * time. A new thread is used only while tasks are waiting. Of the idle threads, the one that became idle last gets the
 * next task, so the others end after a while, and the threads of a short peak do not stay. In a ForkJoinPool no thread
 * ends as long as any of them gets work now and then.
 *
 * <p>When the operating system refuses a new thread, tasks wait for the existing threads. If there are none, {@link
 * #execute} throws an error, and the task runs when a later call succeeds.
 */
public final class ElasticExecutor implements Executor {

    /** The executor that the current thread belongs to. */
    private static final ThreadLocal<ElasticExecutor> CURRENT = new ThreadLocal<>();

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final int limit;
    /**
     * Its queue hands a task to the thread that became idle last. There can be more threads than the limit, because a
     * thread that has finished its work needs a moment to become idle.
     */
    private final ThreadPoolExecutor threads;

    private final AtomicInteger running = new AtomicInteger();
    /** True while a thread is being started. Only one is started at a time. */
    private final AtomicBoolean beginning = new AtomicBoolean();

    /**
     * @param limit how many tasks may run at the same time; those that wait in {@link #await} do not count
     * @param idle how long a thread without a task lives
     */
    public ElasticExecutor(int limit, Duration idle, ThreadFactory factory) {
        this.limit = limit;
        this.threads = new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, idle.toMillis(), TimeUnit.MILLISECONDS, new SynchronousQueue<>(), factory);
    }

    /**
     * Waits for a future. When a task of an executor calls this, another task may run in the meantime, for example the
     * one that completes the future.
     */
    public static <T> T await(CompletableFuture<T> future) throws InterruptedException, ExecutionException {
        ElasticExecutor executor = CURRENT.get();
        return executor == null || future.isDone() ? future.get() : executor.awaitBeside(future);
    }

    private <T> T awaitBeside(CompletableFuture<T> future) throws InterruptedException, ExecutionException {
        running.decrementAndGet();
        try {
            beginIfTasksWait();
            return future.get();
        } finally {
            running.incrementAndGet(); // this may exceed the limit; then threads that finish a task take no other one
        }
    }

    /** Whether tasks wait because the limit is reached. */
    public boolean isExhausted() {
        return running.get() >= limit && !tasks.isEmpty();
    }

    @Override
    public void execute(Runnable task) {
        if (threads.isShutdown()) {
            throw new RejectedExecutionException("closed");
        }
        tasks.add(task);
        beginIfTasksWait();
    }

    /**
     * Starts a thread if tasks are waiting and the limit allows it. If another thread is being started, that one takes
     * the task. If the limit is reached, the running threads take it: each checks the queue again before it ends.
     */
    private void beginIfTasksWait() {
        while (!tasks.isEmpty() && running.get() < limit && beginning.compareAndSet(false, true)) {
            boolean begun = false;
            try {
                if (running.incrementAndGet() <= limit) {
                    threads.execute(this::work);
                    begun = true;
                    return;
                }
            } catch (RejectedExecutionException e) {
                tasks.clear(); // closed
            } catch (OutOfMemoryError e) { // the operating system refuses a new thread
                if (running.get() == 1 && CURRENT.get() != this) {
                    throw e;
                }
                return; // a running thread checks the queue again
            } finally {
                if (!begun) {
                    running.decrementAndGet();
                    beginning.set(false);
                }
            }
        }
    }

    private void work() {
        beginning.set(false);
        CURRENT.set(this);
        boolean counted = true;
        try {
            while (counted) {
                for (Runnable task = next(); task != null; task = next()) {
                    beginIfTasksWait();
                    task.run();
                }
                counted = false;
                running.decrementAndGet();
                counted = continueIfTasksWait();
            }
        } finally {
            CURRENT.remove();
            if (counted) { // a task threw an exception
                running.decrementAndGet();
                beginIfTasksWait();
            }
        }
    }

    /** The next task. Null when there is none, or when tasks that returned from {@link #await} exceed the limit. */
    private @Nullable Runnable next() {
        return running.get() > limit || threads.isShutdown() ? null : tasks.poll();
    }

    private boolean continueIfTasksWait() {
        while (!tasks.isEmpty() && !threads.isShutdown()) {
            int now = running.get();
            if (now >= limit) {
                return false;
            }
            if (running.compareAndSet(now, now + 1)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Drops the waiting tasks and interrupts the running ones. A task that was just taken from the queue may still
     * start, with its thread interrupted.
     */
    public void close() {
        threads.shutdownNow();
        tasks.clear();
    }
}
