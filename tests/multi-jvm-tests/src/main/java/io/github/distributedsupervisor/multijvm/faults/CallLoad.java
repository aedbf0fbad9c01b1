package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Increments random children at a constant rate, without waiting for answers, and counts the results. At the end it
 * writes into a file how many increments of each child were acknowledged.
 */
public final class CallLoad implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(CallLoad.class);
    private static final int MAX_OUTSTANDING = 50_000;
    private static final long STEP_MILLIS = 10;
    private static final long LAST_ANSWERS_SECONDS = 15;

    private final DistributedSupervisor supervisor;
    private final Object message;
    private final int children;
    private final int perSecond;
    private final int tries;
    private final Path acknowledgedFile;
    private final Random random;
    private final Semaphore free = new Semaphore(MAX_OUTSTANDING);
    private final Map<String, AtomicInteger> acknowledged = new ConcurrentHashMap<>();
    private final AtomicLong ok = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicLong unavailable = new AtomicLong();
    private final AtomicLong unknown = new AtomicLong();
    private final Thread thread = new Thread(this, "load");
    private volatile boolean stopped;

    /**
     * @param message one that adds one to the count of a {@link CounterChild}
     * @param children how many children are called, with the names of {@link CounterChild#nameOf}
     * @param perSecond calls per second
     * @param seed the same seed chooses the same children
     * @param tries how often a call is made at most, while it fails without being executed
     * @param acknowledgedFile the file that {@link #stop} writes
     */
    public CallLoad(
            DistributedSupervisor supervisor,
            Object message,
            int children,
            int perSecond,
            long seed,
            int tries,
            Path acknowledgedFile) {
        this.supervisor = supervisor;
        this.message = message;
        this.children = children;
        this.perSecond = perSecond;
        this.random = new Random(seed);
        this.tries = tries;
        this.acknowledgedFile = acknowledgedFile;
    }

    public void start() {
        thread.setDaemon(true);
        thread.start();
    }

    /** Stops sending, waits for the answers and writes the file. */
    public void stop() throws InterruptedException, IOException {
        stopped = true;
        thread.join();
        if (!free.tryAcquire(MAX_OUTSTANDING, LAST_ANSWERS_SECONDS, TimeUnit.SECONDS)) {
            LOG.error("{} calls were never answered", MAX_OUTSTANDING - free.availablePermits());
            failed.addAndGet(MAX_OUTSTANDING - free.availablePermits());
        }
        List<String> lines = new ArrayList<>();
        acknowledged.forEach((name, count) -> lines.add(name + " " + count));
        Files.write(acknowledgedFile, lines);
    }

    /** The number of calls so far by result, as {@code name=number} words. */
    public String counts() {
        return "ok=" + ok + " failed=" + failed + " unavailable=" + unavailable + " unknown=" + unknown;
    }

    @Override
    public void run() {
        long started = System.nanoTime();
        long sent = 0;
        try {
            while (!stopped) {
                long due = (System.nanoTime() - started) / 1_000_000 * perSecond / 1_000;
                while (sent < due && !stopped) {
                    free.acquire();
                    call(CounterChild.nameOf(random.nextInt(children)), 1);
                    sent++;
                }
                Thread.sleep(STEP_MILLIS);
            }
        } catch (InterruptedException e) {
            LOG.info("the load ends", e);
        }
    }

    private void call(String name, int attempt) {
        long began = System.nanoTime();
        CompletableFuture<Long> answer;
        try {
            answer = supervisor.callAsync(name, message);
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        answer.whenComplete((count, failure) -> {
            if (attempt < tries && causeOf(failure) instanceof ChildUnavailableException) {
                call(name, attempt + 1);
            } else {
                count(name, failure, (System.nanoTime() - began) / 1_000_000);
                free.release();
            }
        });
    }

    private static @Nullable Throwable causeOf(@Nullable Throwable failure) {
        return failure instanceof CompletionException ? failure.getCause() : failure;
    }

    private void count(String name, @Nullable Throwable failure, long millis) {
        Throwable cause = causeOf(failure);
        if (cause == null) {
            ok.incrementAndGet();
            acknowledged.computeIfAbsent(name, each -> new AtomicInteger()).incrementAndGet();
        } else if (cause instanceof OutcomeUnknownException) {
            unknown.incrementAndGet();
        } else {
            (cause instanceof ChildUnavailableException ? unavailable : failed).incrementAndGet();
            LOG.warn("a call to {} failed after {} ms: {}", name, millis, cause.toString());
        }
    }
}
