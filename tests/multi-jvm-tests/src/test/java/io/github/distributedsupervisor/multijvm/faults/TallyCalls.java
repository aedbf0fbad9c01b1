package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.multijvm.faults.TallyLog.Kind;
import java.time.Duration;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The commands with which a {@link DatabaseNode} calls {@link Tally} children. */
final class TallyCalls {

    static final int COUNTERS = 24;

    /** These are called all the time. Of the others, all nodes call the same two during one second. */
    static final int ALWAYS_CALLED = 4;

    private static final Logger LOG = LoggerFactory.getLogger(TallyCalls.class);
    private static final Duration RECORDED_TIMEOUT = Duration.ofSeconds(5);
    static final Duration PATIENCE = Duration.ofSeconds(45);
    private static final long PAUSE_MILLIS = 25;
    private static final int AT_ONCE = 200;

    private final DistributedSupervisor supervisor;
    private final TallyLog log;
    private final ScheduledExecutorService caller = Executors.newSingleThreadScheduledExecutor();

    TallyCalls(DistributedSupervisor supervisor, TallyLog log) {
        this.supervisor = supervisor;
        this.log = log;
    }

    /** Reads and increments until the process ends. No call waits for another, so many meet each fault. */
    String record(long seed) {
        Random random = new Random(seed);
        var unused = caller.scheduleWithFixedDelay(
                () -> call(choose(random), random.nextBoolean()), 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        return "recording=1";
    }

    private static String choose(Random random) {
        long second = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime());
        int occasional = new SplittableRandom(2 * second + random.nextInt(2)).nextInt(ALWAYS_CALLED, COUNTERS);
        return Tally.nameOf(Tally.BUSY, random.nextBoolean() ? random.nextInt(ALWAYS_CALLED) : occasional);
    }

    private void call(String name, boolean adds) {
        long began = System.nanoTime();
        if (adds) {
            log.write(Kind.SENT, name, began, 0);
        }
        var unused = CompletableFuture.completedFuture(adds ? Tally.ADD : Tally.READ)
                .thenCompose(message -> supervisor.<Long>callAsync(name, message, RECORDED_TIMEOUT))
                .whenComplete((value, failure) -> {
                    if (failure == null) {
                        log.write(adds ? Kind.ADDED : Kind.READ, name, began, value);
                    } else if (adds && failure.getCause() instanceof ChildUnavailableException) {
                        log.write(Kind.REFUSED, name, began, 0);
                    }
                });
    }

    /** Sends a message to the children of a group with these numbers, and adds up their answers. */
    String callAll(String message, String group, int from, int to, Duration timeout) throws InterruptedException {
        Semaphore open = new Semaphore(AT_ONCE);
        AtomicLong sum = new AtomicLong();
        AtomicLong failed = new AtomicLong();
        for (int number = from; number < to; number++) {
            open.acquire();
            String name = Tally.nameOf(group, number);
            long began = System.nanoTime();
            var unused = supervisor.<Long>callAsync(name, message, timeout).whenComplete((value, failure) -> {
                if (failure == null) {
                    sum.addAndGet(value);
                    if (group.equals(Tally.BUSY) && message.equals(Tally.READ)) {
                        log.write(Kind.READ, name, began, value);
                    }
                } else if (failed.getAndIncrement() == 0) {
                    LOG.error("{} has not answered", name, failure);
                }
                open.release();
            });
        }
        open.acquire(AT_ONCE);
        return "sum=" + sum + " failed=" + failed;
    }
}
