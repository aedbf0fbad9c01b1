package io.github.distributedsupervisor.internal.records;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.LocalMapStats;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.partition.PartitionService;
import com.hazelcast.query.Predicates;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes the records of one supervisor in the Hazelcast map. Methods for one record do not block;
 * their futures complete on the given executor. Methods for many records block, and return an
 * {@linkplain ChildRecord#isOutline outline} for a large record.
 */
public final class Registry extends GridRecords {

    private final PartitionService partitions;
    private final HazelcastInstance hazelcast;

    private final MapAccess access;
    private final ManyRecords all;
    private final int backups;

    private final RegistryMap.Changes changes;
    private long changesTaken;

    /** Where the records are kept. */
    public record Place(
            HazelcastInstance hazelcast, MapAccess access, String supervisor, int backupCount, boolean stored) {

        private MapOpener.Opened<RecordValue> open() {
            return RegistryMap.open(hazelcast, supervisor, backupCount, stored);
        }
    }

    /**
     * @param executor completes futures
     * @param timer schedules retries
     * @param stopped when true, failed reads are no longer repeated
     */
    public Registry(Place place, Executor executor, Timer timer, BooleanSupplier stopped) {
        this(place, place.open(), executor, timer, stopped);
    }

    private Registry(
            Place place,
            MapOpener.Opened<RecordValue> opened,
            Executor executor,
            Timer timer,
            BooleanSupplier stopped) {
        super(opened.map(), place.access(), executor, timer, stopped);
        this.hazelcast = place.hazelcast();

        this.backups = opened.config().getTotalBackupCount(); // the application may have configured more
        this.partitions = hazelcast.getPartitionService();
        this.all = new ManyRecords(map, partitions);
        this.access = place.access();
        this.changes = RegistryMap.changes(hazelcast);
    }

    /** Whether the records of a partition are lost when it loses its owner and so many backups at once. */
    public boolean losesRecordsWith(int lostBackups) {
        return lostBackups >= backups;
    }

    /** The record that {@link #compareAndSet} writes if it is applied. */
    public static ChildRecord resultOf(ChildRecord expected, ChildRecord update) {
        return CompareAndSet.resultOf(expected.revision(), update);
    }

    /**
     * Creates the record of a new child. The future fails with a {@link RecordStoreException} when the member
     * that should keep the record does not have this library.
     */
    public CompletableFuture<Outcome> create(@Nullable ChildRecord previous, ChildRecord created, Condition condition) {
        CompletableFuture<Outcome> result = new CompletableFuture<>();
        change(previous, created, condition, true)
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
        return result;
    }

    /**
     * Puts the copy of a record in the place of the expected one, or removes that for null. The copy keeps its revision,
     * because a node that still runs the child compares it. Tries once, and completes on a thread of Hazelcast.
     */
    public CompletableFuture<Outcome> put(String name, @Nullable ChildRecord expected, @Nullable ChildRecord copy) {
        return put(expected, copy, change -> map.submitToKey(name, change));
    }

    /**
     * Like {@link #put}, but fails when a backup is silent. It suits a steady flow of changes, because on two processors Hazelcast
     * starts a thread for each answer of the other method.
     */
    public CompletableFuture<Outcome> putHint(String name, @Nullable ChildRecord expected, @Nullable ChildRecord copy) {
        return put(
                expected,
                copy,
                change -> access.change(map, name, change, copy == null ? 0 : copy.bytes())
                        .thenApplyAsync(answer -> (Outcome) Objects.requireNonNull(answer.get()), Runnable::run));
    }

    private static CompletableFuture<Outcome> put(
            @Nullable ChildRecord expected,
            @Nullable ChildRecord copy,
            Function<CompareAndSet, CompletionStage<Outcome>> send) {
        CompareAndSet change = new CompareAndSet(
                expected, copy == null || copy.unreadable() ? copy : copy.withRevision(copy.revision() - 1));
        return send.apply(change)
                .toCompletableFuture()
                .thenApplyAsync(answer -> copy == null ? answer : change.complete(answer), Runnable::run);
    }

    /** Declares that the entries are only hints when a split cluster merges. */
    public void mergesHints() {
        hazelcast.getUserContext().put(RecordMergePolicy.HINTS, true);
    }

    /**
     * About how many bytes of this member's heap the records and their backups take. May block, because Hazelcast's
     * statistics wait for incomplete backups, just when a failover is due.
     */
    public long heapBytes(int moreForEach) {
        LocalMapStats statistics = map.getLocalMapStats();
        return statistics.getOwnedEntryMemoryCost()
                + statistics.getBackupEntryMemoryCost()
                + moreForEach * statistics.getOwnedEntryCount();
    }

    public int partitionOf(Object key) {
        return partitions.getPartition(key).getPartitionId();
    }

    /** The member of this node. A merge changes its id. */
    public Member localMember() {
        return hazelcast.getCluster().getLocalMember();
    }

    /** One record with its state and arguments; null when there is none. Blocks. */
    public @Nullable ChildRecord whole(String name) {
        return all.whole(name);
    }

    /** Removes an entry that no compare-and-set can change, because it is unreadable. The future may fail although it is gone. */
    public CompletableFuture<?> removeUnreadable(String name) {
        return map.removeAsync(name).toCompletableFuture();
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
