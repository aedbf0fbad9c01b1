package io.github.distributedsupervisor.internal.coordinator;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Registry;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Reads the records for the passes of the {@link ReconcileLoop}. Only on the thread of the loop. */
final class PassReads {

    static final long READ_MILLIS = 2_000;
    /** About so many records are read at once. A million would take longer than a read may. */
    private static final int RECORDS_PER_READ = 100_000;

    private final Registry registry;
    private final Executor readers;
    private final ScheduledExecutorService thread;
    private final Consumer<Runnable> step;
    private int lastRecords;
    /** How many calls of {@link #all} have failed since the last one that succeeded. */
    private int failedReads;

    /**
     * @param thread the thread of the loop
     * @param step continues the pass after a read, and ends it if the read has failed
     */
    PassReads(NodeContext context, ScheduledExecutorService thread, Consumer<Runnable> step) {
        this.registry = context.registry();
        this.readers = context.threads().readers();
        this.thread = thread;
        this.step = step;
    }

    /** How many records {@link #all} has found last time. */
    int lastRecords() {
        return lastRecords;
    }

    /** Reads all records that this node coordinates. After each failure, reads fewer of them at once. */
    void all(Set<Object> partitionKeys, Consumer<List<ChildRecord>> then) {
        int reads = 1 + lastRecords / RECORDS_PER_READ + failedReads++;
        readPartitions(new ArrayList<>(partitionKeys), 1 + partitionKeys.size() / reads, new ArrayList<>(), found -> {
            lastRecords = found.size();
            failedReads = 0;
            then.accept(found);
        });
    }

    /** @param atOnce how many partitions are read at once */
    private void readPartitions(
            List<Object> keys, int atOnce, List<ChildRecord> found, Consumer<List<ChildRecord>> then) {
        List<Object> next = keys.subList(0, Math.min(atOnce, keys.size()));
        read(() -> registry.inPartitions(Set.copyOf(next)), records -> {
            found.addAll(records);
            List<Object> others = keys.subList(next.size(), keys.size());
            if (others.isEmpty()) {
                then.accept(found);
            } else {
                readPartitions(others, atOnce, found, then);
            }
        });
    }

    /**
     * Reads records on another thread, with a time limit. When a member dies, its answer may never come, and Hazelcast
     * would wait for a minute.
     */
    void read(Callable<List<ChildRecord>> query, Consumer<List<ChildRecord>> then) {
        CompletableFuture<List<ChildRecord>> answer = new CompletableFuture<>();
        FutureTask<Boolean> reading = new FutureTask<>(() -> {
            try {
                return answer.complete(query.call());
            } catch (Throwable e) {
                return answer.completeExceptionally(e);
            }
        });
        readers.execute(reading); // must be first: if this throws, nothing else may continue the pass
        Runnable giveUp = () -> {
            answer.completeExceptionally(
                    new TimeoutException("Hazelcast did not answer within " + READ_MILLIS + " ms"));
            reading.cancel(true);
        };
        Future<?> limit = thread.schedule(giveUp, READ_MILLIS, TimeUnit.MILLISECONDS);
        answer.whenCompleteAsync(
                (records, failure) -> step.accept(() -> {
                    limit.cancel(false);
                    if (records == null) {
                        throw new IllegalStateException("cannot read the records", failure);
                    }
                    then.accept(records);
                }),
                thread);
    }
}
