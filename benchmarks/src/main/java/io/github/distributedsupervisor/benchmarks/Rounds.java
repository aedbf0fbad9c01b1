package io.github.distributedsupervisor.benchmarks;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Measurements that several benchmarks use. */
final class Rounds {

    static final int IN_FLIGHT = 500;
    private static final long NANOS = TimeUnit.MILLISECONDS.toNanos(700);

    private Rounds() {}

    /** Measures requests per second, with 500 in flight. */
    static double perSecond(LongFunction<CompletionStage<?>> request) throws InterruptedException {
        Semaphore free = new Semaphore(IN_FLIGHT);
        long begin = System.nanoTime();
        long count = 0;
        while (System.nanoTime() - begin < NANOS) {
            free.acquire();
            // not the default executor, which starts a new thread for each answer on small machines
            request.apply(count++).whenCompleteAsync((answer, failure) -> free.release(), Runnable::run);
        }
        free.acquire(IN_FLIGHT);
        return count * 1e9 / (System.nanoTime() - begin);
    }

    /** Sends this number of requests, with 500 in flight, and waits for all answers. */
    static void all(int count, LongFunction<CompletionStage<?>> request) throws InterruptedException {
        Semaphore free = new Semaphore(IN_FLIGHT);
        AtomicReference<@Nullable Throwable> failed = new AtomicReference<>();
        for (int i = 0; i < count; i++) {
            free.acquire();
            request.apply(i)
                    .whenCompleteAsync(
                            (answer, failure) -> {
                                failed.compareAndSet(null, failure);
                                free.release();
                            },
                            Runnable::run);
        }
        free.acquire(IN_FLIGHT);
        if (failed.get() != null) {
            throw new IllegalStateException("a request failed", failed.get());
        }
    }

    static double median(List<Double> values) {
        return values.stream().sorted().skip(values.size() / 2).findFirst().orElseThrow();
    }

    /** The bytes that this process uses. The least of several values, because a sweep holds records for a moment. */
    static long heap() throws InterruptedException {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 3; i++) {
            Thread.sleep(1_500);
            System.gc();
            least = Math.min(
                    least,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
        return least;
    }
}
