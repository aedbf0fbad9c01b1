package io.github.distributedsupervisor.internal.records.memory;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Condition;
import io.github.distributedsupervisor.internal.records.Hosts;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.RecordsInMap;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.store.StoreWrites;
import io.github.distributedsupervisor.internal.store.Wait;
import io.github.distributedsupervisor.internal.store.WriteResult;
import io.github.distributedsupervisor.operations.NodeReport;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Keeps the valid record of each child in the map. Each change is made there first, and the store follows, if there is one. */
@SuppressWarnings("FutureReturnValueIgnored") // a save that nobody waits for is repeated until it succeeds
public class MapRecords extends RecordsInMap {

    private final HeapWarning heap = new HeapWarning(Runtime.getRuntime().maxMemory());

    private final @Nullable StoreSync sync;
    private final @Nullable StoreWrites writes;
    private final Executor executor;

    /**
     * Joins the map and the store.
     *
     * @param sync null without a store
     * @param executor completes futures
     */
    public MapRecords(Registry map, @Nullable StoreSync sync, Executor executor) {
        super(map);
        this.sync = sync;
        this.writes = sync == null ? null : sync.writes();
        this.executor = executor;
    }

    @Override
    public CompletableFuture<@Nullable ChildRecord> read(String name) {
        return map.read(name);
    }

    @Override
    public CompletableFuture<@Nullable ChildRecord> readUntilAnswered(String name) {
        return map.readUntilAnswered(name);
    }

    @Override
    public List<ChildRecord> inPartitions(Set<Object> partitionKeys) {
        return map.inPartitions(partitionKeys);
    }

    @Override
    public List<ChildRecord> named(Set<String> names) {
        return map.named(names);
    }

    @Override
    public CompletableFuture<Outcome> compareAndSet(
            @Nullable ChildRecord expected, ChildRecord update, Condition condition) {
        StoreWrites store = writes;
        if (store == null) {
            return map.compareAndSet(expected, update, condition);
        }
        if (expected != null && savesAhead(store, expected, update)) {
            CompletableFuture<WriteResult> saved = store.save(Registry.resultOf(expected, update), Wait.BRIEFLY);
            return thenSave(map.compareAndSet(expected, update, condition), record -> saved);
        }
        // the store can restore a child that runs again without this change
        Wait wait = expected != null && update.runsAgainAfter(expected) ? Wait.NOT_AT_ALL : Wait.BRIEFLY;
        return thenSave(map.compareAndSet(expected, update, condition), record -> store.save(record, wait));
    }

    /**
     * A {@code FencedStore} gets a checkpoint or a run at the same time as the map, because the later change wins when
     * they are compared. In a split the map waits for its backups, and the other side would repeat the run. Only the host
     * may do this, because the map refuses its writes only when another node has overtaken them.
     */
    private boolean savesAhead(StoreWrites store, ChildRecord expected, ChildRecord update) {
        return store.isFenced()
                && update.continuesRunOf(expected)
                && expected.hostedBy(map.localMember().getUuid().toString());
    }

    private CompletableFuture<Outcome> thenSave(
            CompletableFuture<Outcome> changed, Function<ChildRecord, CompletableFuture<WriteResult>> save) {
        return changed.thenComposeAsync(
                outcome -> {
                    ChildRecord current = outcome.current();
                    return outcome.applied() && current != null
                            ? save.apply(current)
                                    .thenApplyAsync(
                                            result -> outcome.stored(result == WriteResult.SAVED), Runnable::run)
                            : CompletableFuture.completedFuture(outcome);
                },
                executor);
    }

    @Override
    public CompletableFuture<Outcome> create(@Nullable ChildRecord previous, ChildRecord created, Condition condition) {
        StoreWrites store = writes;
        CompletableFuture<Outcome> inMap = map.create(previous, created, condition);
        return store == null ? inMap : thenSave(inMap, record -> saveOrUndo(store, record));
    }

    private CompletableFuture<WriteResult> saveOrUndo(StoreWrites store, ChildRecord created) {
        return store.save(created, Wait.FOR_ONE_ATTEMPT)
                .thenApplyAsync(
                        result -> {
                            if (result != WriteResult.SAVED) {
                                throw store.failure(
                                        created.name(),
                                        new IllegalStateException(
                                                "it has a later row with this name. Check that no other cluster with the same cluster.name uses this database"));
                            }
                            return result;
                        },
                        Runnable::run)
                .exceptionallyComposeAsync(
                        wrapped -> undo(store, created, Objects.requireNonNull(wrapped.getCause())), executor);
    }

    /** Removes the record again. The store gets the tombstone too, because it may have kept the record after all. */
    private CompletableFuture<WriteResult> undo(StoreWrites store, ChildRecord created, Throwable failure) {
        ChildFailure why = new ChildFailure(
                Instant.ofEpochMilli(created.changedAt()),
                created.incarnation(),
                failure.getClass().getName(),
                String.valueOf(failure.getMessage()),
                "");
        return map.compareAndSet(created, created.removed(why, created.changedAt()), Condition.NONE)
                .thenComposeAsync(
                        undone -> {
                            ChildRecord tombstone = undone.current();
                            if (!undone.applied() || tombstone == null) { // another node has taken the child over
                                throw new IllegalStateException("the record changed", failure);
                            }
                            store.save(tombstone, Wait.NOT_AT_ALL);
                            return CompletableFuture.failedFuture(failure);
                        },
                        executor);
    }

    /** First makes sure that the store has the tombstone. Otherwise a later restore would bring the child back. */
    @Override
    public void purge(ChildRecord tombstone) {
        StoreWrites store = writes;
        if (store == null) {
            map.purge(tombstone, () -> {});
        } else if (!store.isUnavailable()) {
            store.save(tombstone, Wait.FOR_ONE_ATTEMPT)
                    .whenCompleteAsync(
                            (result, failure) -> {
                                if (failure == null || tombstone.failedToStart()) { // the store never had that child
                                    map.purge(tombstone, () -> store.delete(tombstone.name()));
                                }
                            },
                            executor);
        }
    }

    @Override
    public CompletableFuture<Boolean> saveLast(ChildRecord last) {
        return save(last.withRevision(last.revision() + 1), Wait.FOR_ONE_ATTEMPT);
    }

    @Override
    public CompletableFuture<Boolean> whenStored(ChildRecord record) {
        return save(record, Wait.UNTIL_DECIDED);
    }

    @Override
    public void saveState(ChildRecord record, byte[] state, long now) {
        save(record.released(null, state, now).withRevision(record.revision()), Wait.FOR_ONE_ATTEMPT);
    }

    private CompletableFuture<Boolean> save(ChildRecord record, Wait wait) {
        if (writes == null) {
            return CompletableFuture.failedFuture(new IllegalStateException("no store"));
        }
        return writes.isSaved(record, wait);
    }

    @Override
    public boolean isStored() {
        return writes != null;
    }

    @Override
    public void checkStore() {
        if (writes != null) {
            writes.check();
        }
    }

    @Override
    public void checkHeap() {
        heap.check(map);
    }

    @Override
    public NodeReport.Store storeReport() {
        return writes == null ? NodeReport.Store.IN_STEP : writes.report();
    }

    @Override
    public int restore(Set<Object> partitionKeys, Hosts hosts) throws Exception {
        return Objects.requireNonNull(sync).compare(List.copyOf(partitionKeys), StoreSync.Rule.MAP_WINS, hosts);
    }

    @Override
    public void reloadUnreadable(List<ChildRecord> placeholders) throws Exception {
        if (sync != null) {
            sync.reloadUnreadable(placeholders);
        }
    }

    @Override
    public boolean needsWriteBack() {
        return writes != null && writes.losses().needsWriteBack();
    }

    @Override
    public void writeBack(Set<Object> partitionKeys) throws Exception {
        Objects.requireNonNull(sync).writeBack(List.copyOf(partitionKeys));
    }
}
