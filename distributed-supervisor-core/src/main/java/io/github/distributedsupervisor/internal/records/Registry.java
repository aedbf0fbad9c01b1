package io.github.distributedsupervisor.internal.records;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.partition.PartitionService;
import com.hazelcast.query.Predicates;
import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.internal.group.FencedStore;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.operations.NodeReport;
import io.github.distributedsupervisor.spi.ChildStore;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes the records of one supervisor, in the grid and in the store. Methods for one record do not block;
 * their futures complete on the given executor. Methods for many records block, and return an
 * {@linkplain ChildRecord#isOutline outline} for a large record.
 */
public class Registry implements Records {

    private final IMap<String, RecordValue> map;
    private final PartitionService partitions;
    private final @Nullable StoreClient stored;
    /** Only the host may, because the grid refuses its writes only when another node has overtaken them. */
    private final Predicate<ChildRecord> savesAhead;

    private final Executor executor;
    private final GridRecords grid;
    private final ManyRecords all;
    private final int backups;
    private final RegistryMap.Changes changes;
    private long changesTaken;

    /**
     * Where the records are kept.
     *
     * @param store the store behind the grid; null for none
     * @param storeThreads runs the calls of the store, which may block
     */
    public record Place(
            HazelcastInstance hazelcast,
            MapAccess access,
            String supervisor,
            int backupCount,
            @Nullable ChildStore store,
            Executor storeThreads,
            Time time) {}

    /**
     * What the owner of a record must see when it applies a change. Otherwise the change is not applied. The owner is
     * the member that has the partition of the record.
     *
     * @param present the ids of members that it must see
     * @param absent the ids of members that it must not see
     */
    public record Condition(Set<String> present, Set<String> absent) {

        public static final Condition NONE = new Condition(Set.of(), Set.of());

        /** The host of this record must not be a member. */
        public static Condition hostIsGone(ChildRecord record) {
            return new Condition(Set.of(), record.host() == null ? Set.of() : Set.of(record.host()));
        }
    }

    /**
     * @param executor completes futures
     * @param timer schedules retries
     * @param stopped when true, failed reads are no longer repeated
     */
    public Registry(Place place, Executor executor, Timer timer, BooleanSupplier stopped) {
        HazelcastInstance hazelcast = place.hazelcast();
        ChildStore store = place.store();
        this.map = RegistryMap.open(hazelcast, place.supervisor(), place.backupCount(), store != null);
        this.backups = RegistryMap.backups(hazelcast, place.supervisor());
        this.partitions = hazelcast.getPartitionService();
        String node = hazelcast.getCluster().getLocalMember().getAddress().toString();
        this.all = new ManyRecords(map, partitions);
        this.stored = store == null
                ? null
                : new StoreClient(store, all::whole, node, place.storeThreads(), timer, place.time());
        this.savesAhead = record -> store instanceof FencedStore
                && record.hostedBy(
                        hazelcast.getCluster().getLocalMember().getUuid().toString());
        this.executor = executor;
        this.grid = new GridRecords(map, place.access(), executor, timer, stopped);
        this.changes = RegistryMap.changes(hazelcast);
    }

    /**
     * Checks the changes that wait for an answer, because the member that has left may have had to confirm them.
     * Repeats those that were not applied. Can be called on any thread and does not block.
     */
    public void memberLeft() {
        grid.memberLeft();
    }

    /** Whether the records of a partition are lost when it loses its owner and so many backups at once. */
    public boolean losesRecordsWith(int lostBackups) {
        return lostBackups >= backups && !isStored();
    }

    /** Reads a record, which may be a tombstone. */
    public CompletableFuture<@Nullable ChildRecord> read(String name) {
        return grid.read(name);
    }

    /** Reads a record. Repeats a failed read until it succeeds or the supervisor stops. */
    public CompletableFuture<@Nullable ChildRecord> readUntilAnswered(String name) {
        return grid.readUntilAnswered(name);
    }

    @Override
    public CompletableFuture<Outcome> compareAndSet(@Nullable ChildRecord expected, ChildRecord update) {
        return compareAndSet(expected, update, Condition.NONE);
    }

    /**
     * Changes a record if it still has the expected revision and the condition holds. If the answer is lost, reads the
     * record to find out whether the change was applied. The future completes when the grid has the record. With a
     * store, it also waits for the store, but only for a short time: see {@link Outcome#stored}.
     *
     * <p>A child that runs again does not wait for the store, because the store can restore it without this change.
     *
     * <p>A {@link FencedStore} gets a checkpoint or a run at the same time as the grid, because the later change wins
     * when they are compared. In a split the grid waits for its backups, and the other side would repeat the run.
     */
    public CompletableFuture<Outcome> compareAndSet(
            @Nullable ChildRecord expected, ChildRecord update, Condition condition) {
        if (stored != null && expected != null && update.continuesRunOf(expected) && savesAhead.test(expected)) {
            CompletableFuture<Boolean> saved = stored.save(CompareAndSet.resultOf(expected.revision(), update));
            return save(grid.change(expected, update, condition), (store, record) -> saved);
        }
        boolean waits = expected == null || !update.runsAgainAfter(expected);
        return save(grid.change(expected, update, condition), (store, record) -> {
            CompletableFuture<Boolean> saved = store.save(record);
            return waits ? saved : CompletableFuture.completedFuture(false);
        });
    }

    /**
     * Creates the record of a new child. The future fails with a {@link RecordStoreException} in two cases: the member
     * that should keep the record does not have this library, or the store does not save the record. In the second case
     * the record is removed again.
     */
    public CompletableFuture<Outcome> create(@Nullable ChildRecord previous, ChildRecord created, Condition condition) {
        CompletableFuture<Outcome> result = new CompletableFuture<>();
        grid.create(previous, created, condition)
                .whenCompleteAsync(
                        (outcome, failure) -> {
                            Member owner =
                                    partitions.getPartition(created.name()).getOwner();
                            if (failure == null) {
                                result.complete(outcome);
                            } else if (owner != null && RegistrySerialization.isOfForeignMember(failure)) {
                                result.completeExceptionally(
                                        new RecordStoreException(RecordStoreException.foreign(owner), failure));
                            } else {
                                result.completeExceptionally(failure);
                            }
                        },
                        Runnable::run);
        return save(result, this::saveOrUndo);
    }

    private CompletableFuture<Outcome> save(
            CompletableFuture<Outcome> changed, BiFunction<StoreClient, ChildRecord, CompletableFuture<Boolean>> save) {
        StoreClient store = stored;
        return store == null
                ? changed
                : changed.thenComposeAsync(
                        outcome -> {
                            ChildRecord current = outcome.current();
                            return outcome.applied() && current != null
                                    ? save.apply(store, current).thenApplyAsync(outcome::stored, Runnable::run)
                                    : CompletableFuture.completedFuture(outcome);
                        },
                        executor);
    }

    private CompletableFuture<Boolean> saveOrUndo(StoreClient store, ChildRecord created) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        store.saveNow(created)
                .whenCompleteAsync(
                        (saved, failure) -> {
                            if (failure == null) {
                                result.complete(saved);
                            } else {
                                undo(store, created, failure, result);
                            }
                        },
                        executor);
        return result;
    }

    /**
     * Removes the record again. The tombstone is saved in the store as soon as possible, because the store may have
     * saved the record although it reported a failure.
     */
    private void undo(StoreClient store, ChildRecord created, Throwable failure, CompletableFuture<Boolean> result) {
        ChildFailure why = new ChildFailure(
                Instant.ofEpochMilli(created.changedAt()),
                created.incarnation(),
                failure.getClass().getName(),
                String.valueOf(failure.getMessage()),
                "");
        ChildRecord removed = created.removed(why, created.changedAt());
        grid.change(created, removed, Condition.NONE)
                .whenCompleteAsync(
                        (undone, unknown) -> {
                            ChildRecord tombstone = undone == null || !undone.applied() ? null : undone.current();
                            if (tombstone == null) {
                                // another node has changed the record in the meantime, so the child continues
                                result.completeExceptionally(new IllegalStateException("the record changed", failure));
                            } else {
                                result.completeExceptionally(failure);
                                store.save(tombstone);
                            }
                        },
                        executor);
    }

    /**
     * Removes an expired tombstone, unless the name was started again. First makes sure that the store has the
     * tombstone. Otherwise a later restore would bring the child back.
     */
    public void purge(ChildRecord tombstone) {
        StoreClient store = stored;
        if (store == null) {
            grid.purge(tombstone, () -> {});
        } else if (!store.isUnavailable()) {
            store.saveNow(tombstone)
                    .whenCompleteAsync(
                            (saved, failure) -> {
                                if (failure == null || tombstone.failedToStart()) { // the store never had that child
                                    grid.purge(tombstone, () -> store.forget(tombstone.name()));
                                }
                            },
                            executor);
        }
    }

    @Override
    public CompletableFuture<Boolean> saveLast(ChildRecord last) {
        return stored == null
                ? CompletableFuture.failedFuture(new IllegalStateException("no store"))
                : stored.saveNow(last.withRevision(last.revision() + 1));
    }

    /**
     * Saves the last state of a child in the store only, unless the store has a later change of its record. Does
     * nothing without a store.
     */
    public void saveState(ChildRecord record, byte[] state, long now) {
        if (stored != null) {
            stored.saveNow(record.released(null, state, now).withRevision(record.revision()));
        }
    }

    /** Checks whether the store answers, if nothing was saved recently. Called at each sweep. */
    public void checkStore() {
        if (stored != null) {
            stored.checkIfSilent();
        }
    }

    /**
     * Saves records again, because a lost member may not have saved them. The store ignores those that are older than
     * its own.
     *
     * @param records the records of children that run on no node; the others are saved by the nodes that claim them
     * @param changedAfter in epoch millis; older records are saved only if the store did not answer recently
     */
    public void saveAgain(List<ChildRecord> records, long changedAfter) {
        StoreClient store = stored;
        if (store != null) {
            boolean all = store.wasUnavailableRecently();
            records.stream()
                    .filter(record -> all || record.changedAt() > changedAfter)
                    .forEach(store::save);
        }
    }

    /** Whether the store has all changes. Can be called on any thread and does not block. */
    public NodeReport.Store storeReport() {
        return stored == null ? NodeReport.Store.IN_STEP : stored.report();
    }

    @Override
    public boolean isStored() {
        return stored != null;
    }

    /**
     * Copies records that exist only in the store into the grid. Blocks.
     *
     * @param partitionKeys one key from each partition whose records are copied
     * @return the number of copied records
     * @throws Exception when the store or the grid does not answer; some records may then be missing
     */
    public int restore(Set<Object> partitionKeys) throws Exception {
        return stored == null ? 0 : new GridRestore(partitions, map, stored.reader()).run(partitionKeys);
    }

    /**
     * Brings the grid and a {@link FencedStore} to the later change of each record. Blocks.
     *
     * @param partitionKeys one key from each partition, in the order in which they are compared
     * @return the number of records that were copied into the grid
     * @throws Exception when the store or the grid does not answer
     */
    public int compareWithStore(List<Object> partitionKeys) throws Exception {
        StoreClient store = Objects.requireNonNull(stored);
        return new GridRestore(partitions, map, store.reader()).compare(partitionKeys, store::save);
    }

    /** Forgets the changes that the store does not have, because other nodes have taken over the children. */
    public void dropUnsaved() {
        if (stored != null) {
            stored.dropAll();
        }
    }

    /** Removes all records from the grid, but not from the store. Blocks. */
    public void clearGrid() {
        map.clear();
    }

    /**
     * Loads records again that could not be read, because someone may have repaired or deleted them in the store.
     * Blocks.
     *
     * @param placeholders their placeholders in the grid, see {@link ChildRecord#isUnreadableInStore}
     * @throws Exception when the store or the grid does not answer
     */
    public void reloadUnreadable(List<ChildRecord> placeholders) throws Exception {
        if (stored != null) {
            new GridRestore(partitions, map, stored.reader()).reloadUnreadable(placeholders);
        }
    }

    /**
     * The names of the records that this member owns and that have changed since the last call. Leaves out the
     * checkpoints and runs of running children, and records that a Hazelcast client removes. May contain names of other
     * supervisors. Must always be called on the same thread.
     *
     * @return null when too many records have changed
     */
    public @Nullable Set<String> takeChanged() {
        long from = changesTaken;
        changesTaken = changes.count();
        return changes.between(from, changesTaken);
    }

    /**
     * Reads all records of some partitions. Blocks.
     *
     * @param partitionKeys one key from each of these partitions
     */
    public List<ChildRecord> inPartitions(Set<Object> partitionKeys) {
        return all.inPartitions(partitionKeys);
    }

    /** The records of existing children that may have caused the death of a node. Searches all records. Blocks. */
    public List<ChildRecord> suspects() {
        try {
            return all.where(new PoisonSuspectsFilter());
        } catch (HazelcastSerializationException e) { // a member does not have this library
            return all.where(Predicates.alwaysTrue()).stream()
                    .filter(PoisonSuspectsFilter::accepts)
                    .toList();
        }
    }

    /** The records with the given names, without those that do not exist. Blocks. */
    public List<ChildRecord> named(Set<String> names) {
        return names.isEmpty() ? List.of() : all.named(names);
    }
}
