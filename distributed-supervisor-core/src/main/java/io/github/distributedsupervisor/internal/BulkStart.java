package io.github.distributedsupervisor.internal;

import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.StartResult;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.exception.SupervisorException;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Starts many children, but only a limited number at a time. When one has started or failed, the next one begins. */
final class BulkStart {

    static final int UNDER_WAY = 256;

    /** So many children are sorted at a time. With more, all starts that are under way would be on one node. */
    private static final int SORTED = 16_384;

    private final List<ChildSpec> specs;
    private final Function<ChildSpec, CompletableFuture<ChildRef>> start;
    private final Executor executor;
    private final StartResult[] results;

    /** The indexes of the specs, in the order of their starts. */
    private final int[] order;

    private final AtomicInteger next = new AtomicInteger();
    private final AtomicInteger wanted = new AtomicInteger();
    private final AtomicInteger underWay = new AtomicInteger();
    private final Queue<Integer> again = new ConcurrentLinkedQueue<>();
    private final AtomicInteger left;
    private final CompletableFuture<List<StartResult>> done = new CompletableFuture<>();

    /**
     * @param specs the children; each spec must have a name
     * @param partitionOf the partition of a name. The children of a partition start together, because their records are
     *     then written together
     * @param executor handles the result of each start
     */
    BulkStart(
            List<ChildSpec> specs,
            ToIntFunction<String> partitionOf,
            Function<ChildSpec, CompletableFuture<ChildRef>> start,
            Executor executor) {
        this.specs = specs;
        this.start = start;
        this.executor = executor;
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
        for (int i = 0; i < Math.min(UNDER_WAY, specs.size()); i++) {
            startNext();
        }
        return done;
    }

    /**
     * Starts the next child. If another call is already running, that call also does the work of this one. Otherwise
     * the calls would nest deeply when the supervisor is closed, because each start then fails at once on this thread.
     */
    private void startNext() {
        if (wanted.getAndIncrement() > 0) {
            return; // the running call starts this child too
        }
        do {
            Integer postponed = again.poll();
            if (postponed != null) {
                start(postponed);
            } else if (next.get() < order.length) {
                start(order[next.getAndIncrement()]);
            }
        } while (wanted.decrementAndGet() > 0);
    }

    private void start(int index) {
        CompletableFuture<ChildRef> started;
        try {
            started = start.apply(specs.get(index));
        } catch (MailboxFullException e) {
            if (underWay.get() > 0) {
                again.add(index); // try again when another start has ended and freed its memory
                return;
            }
            started = CompletableFuture.failedFuture(e);
        } catch (RuntimeException e) {
            started = CompletableFuture.failedFuture(e);
        }
        underWay.incrementAndGet();
        started.whenCompleteAsync((ref, failure) -> note(index, ref, failure), executor);
    }

    private void note(int index, @Nullable ChildRef ref, @Nullable Throwable failure) {
        String name = specs.get(index).name().orElseThrow();
        underWay.decrementAndGet();
        results[index] = new StartResult(name, ref, failure == null ? null : unchecked(failure));
        if (left.decrementAndGet() == 0) { // also makes the results of the other threads visible
            done.complete(List.of(results));
        } else {
            startNext();
            if (!again.isEmpty()) {
                startNext(); // the freed memory may be enough for more than one
            }
        }
    }

    private static RuntimeException unchecked(Throwable failure) {
        return failure instanceof RuntimeException known ? known : new SupervisorException("start failed", failure);
    }
}
