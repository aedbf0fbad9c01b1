package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.StartResult;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Measurements that several benchmarks use. */
final class Rounds {

    static final int IN_FLIGHT = 500;
    private static final long NANOS = TimeUnit.MILLISECONDS.toNanos(700);

    private Rounds() {}

    /** Measures requests per second, with 500 in flight. Throws an exception if one fails. */
    static double perSecond(LongFunction<CompletionStage<?>> request) throws InterruptedException {
        long begin = System.nanoTime();
        long count = send(sent -> System.nanoTime() - begin < NANOS, IN_FLIGHT, request);
        return count * 1e9 / (System.nanoTime() - begin);
    }

    /** Sends this number of requests, with 500 in flight, and waits for all answers. */
    static void all(int count, LongFunction<CompletionStage<?>> request) throws InterruptedException {
        all(count, IN_FLIGHT, request);
    }

    static void all(int count, int inFlight, LongFunction<CompletionStage<?>> request) throws InterruptedException {
        send(sent -> sent < count, inFlight, request);
    }

    private static long send(LongPredicate goesOn, int inFlight, LongFunction<CompletionStage<?>> request)
            throws InterruptedException {
        Semaphore free = new Semaphore(inFlight);
        AtomicReference<@Nullable Throwable> failed = new AtomicReference<>();
        BiConsumer<Object, @Nullable Throwable> ended = (answer, failure) -> {
            if (failure != null) {
                failed.set(failure);
            }
            free.release();
        };
        long count = 0;
        while (failed.get() == null && goesOn.test(count)) {
            free.acquire();
            // not the default executor, which starts a new thread for each answer on small machines
            request.apply(count++).whenCompleteAsync(ended, Runnable::run);
        }
        free.acquire(inFlight);
        if (failed.get() != null) {
            throw new IllegalStateException("a request failed", failed.get());
        }
        return count;
    }

    /** Starts children, and fails if one of them does not start. */
    static void startAll(DistributedSupervisor supervisor, List<ChildSpec> specs) {
        for (StartResult result : supervisor.startChildren(specs)) {
            if (result.failure() != null) {
                throw new IllegalStateException(result.name() + " did not start", result.failure());
            }
        }
    }

    static void until(BooleanSupplier done) {
        while (!done.getAsBoolean()) {
            LockSupport.parkNanos(5_000_000);
        }
    }

    static double median(List<Double> values) {
        return values.stream().sorted().skip(values.size() / 2).findFirst().orElseThrow();
    }

    /** The bytes that this process uses. The least of several values, because a sweep holds records for a moment. */
    static long heap() throws InterruptedException {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 3; i++) {
            Thread.sleep(700);
            System.gc();
            least = Math.min(
                    least,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
        return least;
    }
}
