package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.StartResult;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.ToDoubleFunction;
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

    /**
     * Sleeps and measures the processor time of the threads of this process. The compiler and the garbage collector are
     * not among them.
     *
     * @return the load of the threads whose names match a regular expression, in percent of one core
     */
    static ToDoubleFunction<String> load(long seconds) throws InterruptedException {
        Map<String, Long> before = threadNanos();
        TimeUnit.SECONDS.sleep(seconds);
        Map<String, Long> after = threadNanos();
        return names -> after.entrySet().stream()
                        .filter(thread -> thread.getKey().matches(names))
                        .mapToLong(thread -> Math.max(0, thread.getValue() - before.getOrDefault(thread.getKey(), 0L)))
                        .sum()
                * 100.0
                / TimeUnit.SECONDS.toNanos(seconds);
    }

    private static Map<String, Long> threadNanos() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        Map<String, Long> nanos = new HashMap<>();
        for (ThreadInfo thread : threads.dumpAllThreads(false, false, 0)) {
            nanos.merge(thread.getThreadName(), threads.getThreadCpuTime(thread.getThreadId()), Long::sum);
        }
        return nanos;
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
