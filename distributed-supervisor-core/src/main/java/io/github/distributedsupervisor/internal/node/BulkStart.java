package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.StartResult;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.support.Time;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Starts many children, but only a limited number at a time. When a quarter of them has ended, the next ones begin
 * together. The limit grows while starts are fast, because more records are then written together.
 */
final class BulkStart {

    private static final int FIRST_LIMIT = 256;
    private static final int HIGHEST_LIMIT = 1_024;

    /** The highest limit can make a start four times as slow. The store must still save it in time. */
    private static final long FAST_MILLIS = 1_000;

    /** So many children are sorted at a time. With more, all starts that are under way would be on one node. */
    private static final int SORTED = 16_384;

    private final List<ChildSpec> specs;
    private final Function<ChildSpec, CompletableFuture<ChildRef>> start;
    private final Runnable flush;
    private final Executor executor;
    private final Time time;
    private final long fastMillis;
    private final StartResult[] results;

    /** The indexes of the specs, in the order of their starts. */
    private final int[] order;

    private final AtomicInteger limit = new AtomicInteger(FIRST_LIMIT);
    private final AtomicInteger next = new AtomicInteger();
    private final AtomicInteger wanted = new AtomicInteger();
    private final AtomicInteger underWay = new AtomicInteger();
    private final AtomicInteger left;
    private final CompletableFuture<List<StartResult>> done = new CompletableFuture<>();

    /**
     * @param specs the children; each spec must have a name
     * @param partitionOf the partition of a name. The children of a partition start together, because their records are
     *     then written together
     * @param flush sends the starts that begin together. It never runs at the same time as {@code start}
     * @param executor handles the result of each start
     * @param timeout the time limit of one start
     */
    BulkStart(
            List<ChildSpec> specs,
            ToIntFunction<String> partitionOf,
            Function<ChildSpec, CompletableFuture<ChildRef>> start,
            Runnable flush,
            Executor executor,
            Time time,
            Duration timeout) {
        this.specs = specs;
        this.start = start;
        this.flush = flush;
        this.executor = executor;
        this.time = time;
        this.fastMillis = Math.min(FAST_MILLIS, timeout.toMillis() / 10);
        this.results = new StartResult[specs.size()];
        this.left = new AtomicInteger(specs.size());
        // reversed bits, because partitions with neighbouring numbers often have the same owner
        int[] partitions = specs.stream()
                .mapToInt(spec ->
                        Integer.reverse(partitionOf.applyAsInt(spec.name().orElseThrow())))
                .toArray();
        this.order = IntStream.range(0, specs.size())
                .boxed()
                .sorted(Comparator.<Integer>comparingInt(index -> index / SORTED)
                        .thenComparingInt(index -> partitions[index]))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    /** Begins the starts. Completes when all children have started or failed. Can be called only once. */
    CompletableFuture<List<StartResult>> run() {
        if (specs.isEmpty()) {
            done.complete(List.of());
        }
        startMore();
        return done;
    }

    /**
     * Starts children up to the limit. If another call is already running, that call also does the work of this one.
     * Otherwise the calls would nest deeply when the supervisor is closed, because each start then fails at once on
     * this thread.
     */
    private void startMore() {
        if (wanted.getAndIncrement() > 0) {
            return;
        }
        do {
            int room = limit.get() - underWay.get();
            if (room >= limit.get() / 4) {
                int end = Math.min(order.length, next.get() + room);
                while (next.get() < end && start(order[next.get()])) {
                    next.incrementAndGet();
                }
                flush.run();
            }
        } while (wanted.decrementAndGet() > 0);
    }

    /** Returns false when the child must wait until another start has ended and freed its memory. */
    private boolean start(int index) {
        long begin = time.millis();
        boolean alone = underWay.get() == 0;
        CompletableFuture<ChildRef> started;
        try {
            started = start.apply(specs.get(index));
        } catch (RuntimeException e) {
            if (e instanceof MailboxFullException && !alone) {
                return false;
            }
            started = CompletableFuture.failedFuture(e);
        }
        underWay.incrementAndGet();
        started.whenCompleteAsync((ref, failure) -> note(index, ref, failure, time.millis() - begin), executor);
        return true;
    }

    private void note(int index, @Nullable ChildRef ref, @Nullable Throwable failure, long millis) {
        String name = specs.get(index).name().orElseThrow();
        boolean fast = failure == null && millis < fastMillis; // a refusal says nothing about the time of a start
        limit.updateAndGet(old -> fast ? Math.min(HIGHEST_LIMIT, old + 1) : Math.max(FIRST_LIMIT, old - 1));
        underWay.decrementAndGet();
        results[index] = new StartResult(name, ref, failure == null ? null : unchecked(failure));
        if (left.decrementAndGet() == 0) { // also makes the results of the other threads visible
            done.complete(List.of(results));
        } else {
            startMore();
        }
    }

    private static RuntimeException unchecked(Throwable failure) {
        return failure instanceof RuntimeException known ? known : new SupervisorException("start failed", failure);
    }
}
