package io.github.distributedsupervisor.internal.support;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The threads of one supervisor. User code runs only on the threads of the children, the listeners, the callbacks, the
 * store and the placement strategy.
 *
 * <p>A thread is named {@code supervisor-<name>-<role>}. These are the main roles:
 *
 * <ul>
 *   <li>{@code control} starts, stops and moves children. It waits for nothing but the placement strategy, at most 500
 *       ms.
 *   <li>{@code child} runs the code of children.
 *   <li>{@code callback}, {@code stream}, {@code topic} and {@code listener} run the application's callbacks, which may block.
 *   <li>{@code store}, {@code database}, {@code messages} and {@code receivers} run statements.
 *   <li>{@code lease} renews the lease, and {@code group} maintains the list of active nodes.
 *   <li>{@code reconcile} runs the passes, and {@code reader} reads their records.
 * </ul>
 *
 * <p>Of Hazelcast's threads, only the one that begins a merge waits, up to 5 s, for the children to stop.
 */
public final class ThreadPools implements Threads {

    private static final Logger LOG = LogText.logger(ThreadPools.class);

    /** After this time the control thread counts as hanging. A normal task takes microseconds. */
    private static final long HANGS_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int MOST_WAITING = 256;
    private static final long CLOSE_CHECK_MILLIS = 100;
    private static final long STORE_CLOSE_SECONDS = 30;
    private static final Duration IDLE = Duration.ofSeconds(10);
    // longer than IDLE, because each of these threads creates its own codec
    private static final Duration IDLE_CHILD_THREAD = Duration.ofSeconds(60);
    // far fewer are used at the same time; the others replace threads whose call never returns
    private static final int STORE_THREADS = 64;
    private static final int RESERVE_THREADS = 16;

    private final String prefix;
    private final ExecutorService control;
    private final Executor children;
    private final Runnable endChildren;
    private final BooleanSupplier childrenWait;
    private final ElasticExecutor urgent;
    private final ElasticExecutor reserve;
    private final ForkJoinPool callbacks;
    private final ThreadPoolExecutor store;
    private final ScheduledThreadPoolExecutor scheduler;
    private final Timer timer;
    private final Timer controlTimer;
    private final ThreadPoolExecutor queries;
    private final ThreadPoolExecutor audits;
    private final ThreadPoolExecutor placement;
    private final ExecutorService readers;
    private final Queue<ExecutorService> own = new ConcurrentLinkedQueue<>();
    private volatile @Nullable Step step;

    /** The current task of the control thread. */
    private record Step(Thread thread, long sinceNanos) {}

    /**
     * Creates the threads. The class loader is the context class loader of all threads that run user code.
     *
     * @param childThreads how many children can run at once on platform threads
     * @param virtual whether children run on virtual threads instead, if this Java version has them
     */
    public ThreadPools(String supervisor, int childThreads, boolean virtual, ClassLoader classLoader) {
        this.prefix = "supervisor-" + supervisor + "-";
        this.control = Executors.newSingleThreadExecutor(named("control"));
        ThreadFactory ofChildren = daemons(prefix + "child-", classLoader);
        this.urgent = new ElasticExecutor(Integer.MAX_VALUE, IDLE_CHILD_THREAD, ofChildren);
        this.reserve = new ElasticExecutor(RESERVE_THREADS, IDLE, ofChildren);
        ExecutorService virtualThreads = virtual
                ? VirtualThreads.executor(prefix + "child-", classLoader).orElse(null)
                : null;
        if (virtualThreads != null) {
            this.children = virtualThreads;
            this.endChildren = virtualThreads::shutdownNow;
            this.childrenWait = () -> false;
        } else {
            ElasticExecutor platformThreads = new ElasticExecutor(childThreads, IDLE_CHILD_THREAD, ofChildren);
            this.children = platformThreads;
            this.endChildren = platformThreads::close;
            this.childrenWait = platformThreads::isExhausted;
        }
        this.callbacks = callbacks(classLoader);
        this.store = new ThreadPoolExecutor(
                0, STORE_THREADS, IDLE.toSeconds(), TimeUnit.SECONDS, new SynchronousQueue<>(), named("store"));
        this.scheduler = new ScheduledThreadPoolExecutor(1, named("timer"));
        this.timer = new Timer(scheduler);
        this.controlTimer = timer.on(controlTasks());
        this.queries = oneThread(named("query"));
        this.audits = oneThread(named("audit"));
        this.readers = Executors.newCachedThreadPool(named("reader"));
        this.placement = oneThread(daemons(prefix + "placement-", classLoader));
        this.scheduler.setRemoveOnCancelPolicy(true);
        this.scheduler.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** An executor with one thread, which ends when idle. It refuses tasks when too many are waiting. */
    private static ThreadPoolExecutor oneThread(ThreadFactory threads) {
        ThreadPoolExecutor executor = new ThreadPoolExecutor(
                1, 1, IDLE.toSeconds(), TimeUnit.SECONDS, new ArrayBlockingQueue<>(MOST_WAITING), threads);
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    private ForkJoinPool callbacks(ClassLoader classLoader) {
        AtomicInteger count = new AtomicInteger();
        ForkJoinPool.ForkJoinWorkerThreadFactory factory = pool -> {
            ForkJoinWorkerThread thread = new CallbackThread(pool);
            thread.setName(prefix + "callback-" + count.incrementAndGet());
            thread.setContextClassLoader(classLoader);
            return thread;
        };
        return new ForkJoinPool(Math.max(2, Runtime.getRuntime().availableProcessors()), factory, null, true);
    }

    /** Unlike the other threads, it inherits the thread locals of its creator, which Java 17 cannot prevent. */
    private static final class CallbackThread extends ForkJoinWorkerThread {

        CallbackThread(ForkJoinPool pool) {
            super(pool);
        }
    }

    /** Whether the current thread belongs to the {@link #callbacks()} of a supervisor. */
    public static boolean isCallback() {
        return Thread.currentThread() instanceof CallbackThread;
    }

    @Override
    public Timer ownThread(String role) {
        ScheduledThreadPoolExecutor thread =
                new ScheduledThreadPoolExecutor(1, named(role), new ThreadPoolExecutor.DiscardPolicy());
        own.add(thread);
        return new Timer(thread);
    }

    /** Creates named daemon threads. */
    public ThreadFactory named(String role) {
        return daemons(prefix + role + "-", null);
    }

    /**
     * Creates numbered daemon threads. They inherit no thread locals, because the thread that creates one may belong to
     * any sender of a message.
     *
     * @param classLoader their context class loader; null for that of the thread that creates one
     */
    public static ThreadFactory daemons(String namePrefix, @Nullable ClassLoader classLoader) {
        AtomicInteger count = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(null, task, namePrefix + count.incrementAndGet(), 0, false);
            thread.setDaemon(true);
            if (classLoader != null) {
                thread.setContextClassLoader(classLoader);
            }
            return thread;
        };
    }

    @Override
    public Timer control() {
        return controlTimer;
    }

    private Executor controlTasks() {
        return task -> {
            try {
                control.execute(() -> {
                    step = new Step(Thread.currentThread(), Time.SYSTEM.nanos());
                    try {
                        task.run();
                    } catch (Throwable e) {
                        LOG.error("a control task failed; the next sweep repairs what it left", e);
                        VirtualMachineError fatal = FatalError.of(e);
                        if (fatal != null) {
                            throw fatal; // for the uncaught-exception handler; the next task gets a new thread
                        }
                    } finally {
                        step = null;
                    }
                });
            } catch (RejectedExecutionException e) {
                LOG.debug("dropped a control task, because the supervisor is closed");
            }
        };
    }

    @Override
    public @Nullable Thread hangingControl() {
        Step current = step;
        return current != null && Time.SYSTEM.nanos() - current.sinceNanos() > HANGS_NANOS ? current.thread() : null;
    }

    /** Whether the current thread is the control thread. */
    public boolean isControl() {
        Step current = step;
        return current != null && current.thread() == Thread.currentThread();
    }

    /** Runs children. */
    public Executor children() {
        return children;
    }

    /** Runs the children that must not wait for a thread. */
    public Executor urgentChildren() {
        return children instanceof ElasticExecutor ? urgent : children;
    }

    /** Runs a task if children wait for a thread now, and drops it otherwise. */
    public Executor reserve() {
        return task -> {
            if (childrenWait()) {
                reserve.execute(task);
            }
        };
    }

    /** Whether children have work, but all their threads are taken. */
    public boolean childrenWait() {
        return childrenWait.getAsBoolean();
    }

    /**
     * Completes the futures of callers. Never drops a task: when it is closed or no thread can be created, the calling
     * thread runs the task itself.
     */
    public Executor callbacks() {
        return task -> {
            Once once = new Once(task);
            try {
                callbacks.execute(once);
            } catch (RejectedExecutionException | OutOfMemoryError e) {
                LOG.debug("no callback thread is available; the current thread completes the future of a caller", e);
                once.run();
            }
            if (callbacks.isShutdown()) {
                once.run(); // a pool may drop a task that it gets while it shuts down
            }
        };
    }

    /** Runs a task only once, even when called several times. */
    private static final class Once extends AtomicBoolean implements Runnable {

        private final transient Runnable task;

        Once(Runnable task) {
            this.task = task;
        }

        @Override
        public void run() {
            if (compareAndSet(false, true)) {
                task.run();
            }
        }
    }

    @Override
    public Executor store() {
        return store;
    }

    @Override
    public Timer timer() {
        return timer;
    }

    @Override
    public Executor queries() {
        return queries;
    }

    @Override
    public Executor audits() {
        return audits;
    }

    @Override
    public Executor readers() {
        return readers;
    }

    /** Runs the user's placement strategy. */
    public ExecutorService placement() {
        return placement;
    }

    /** Closes as soon as a condition holds. Does not wait. */
    public void closeWhen(BooleanSupplier unused) {
        if (unused.getAsBoolean()) {
            close();
        } else {
            timer.after(CLOSE_CHECK_MILLIS, () -> closeWhen(unused));
        }
    }

    /** Ends all threads, except those of children that ignore their interruption. */
    public void close() {
        own.forEach(ExecutorService::shutdownNow);
        readers.shutdownNow();
        scheduler.shutdownNow();
        queries.shutdownNow();
        audits.shutdownNow();
        placement.shutdownNow();
        control.shutdown();
        endChildren.run();
        urgent.close();
        reserve.close();
        callbacks.shutdown();
        store.shutdown();
        if (store.getActiveCount() > 0) { // not at once, because an interruption can close an embedded database
            CompletableFuture.delayedExecutor(STORE_CLOSE_SECONDS, TimeUnit.SECONDS, Runnable::run)
                    .execute(store::shutdownNow);
        }
    }
}
