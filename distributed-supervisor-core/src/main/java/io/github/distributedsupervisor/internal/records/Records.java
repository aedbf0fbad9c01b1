package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.operations.NodeReport;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The records of one supervisor, as hosts and coordinators use them. An implementation decides how the map and the store
 * work together. Methods for one record do not block. Methods for many records block, and return an
 * {@linkplain ChildRecord#isOutline outline} for a large record. A set of partitions is given by one key from each.
 */
public interface Records extends RecordChanges {

    /** How long the record of a removed child is kept. */
    long TOMBSTONE_MILLIS = 3_600_000;

    /** What a take adds to the revision when the rows own the children. */
    long LEAP = 1_000_000_000;

    /**
     * What the owner of a record must see when it applies a change. Otherwise the change is not applied. The owner is
     * the member that has the partition of the record.
     *
     * @param present the ids of members that it must see
     * @param absent the ids of members that it must not see
     */
    record Condition(Set<String> present, Set<String> absent) {

        public static final Condition NONE = new Condition(Set.of(), Set.of());

        /** The host of this record must not be a member. */
        public static Condition hostIsGone(ChildRecord record) {
            return new Condition(Set.of(), record.host() == null ? Set.of() : Set.of(record.host()));
        }
    }

    /** Reads a record, which may be a tombstone. */
    CompletableFuture<@Nullable ChildRecord> read(String name);

    /** Reads a record. Repeats a failed read until it succeeds or the supervisor stops. */
    CompletableFuture<@Nullable ChildRecord> readUntilAnswered(String name);

    /** Reads enough to send a message. After null, only the coordinator knows whether the child exists. */
    default CompletableFuture<@Nullable ChildRecord> hint(String name) {
        return read(name);
    }

    /** Whether this record, or a new one for null, may be changed although a lost node may still run children. */
    default boolean mayTakeAtOnce(@Nullable ChildRecord record) {
        return false;
    }

    /** If {@linkplain #rowsDecide the rows decide}: whether a child of this node was taken. Also corrects its entry. */
    default CompletableFuture<Boolean> isReplaced(ChildRecord own) {
        return CompletableFuture.completedFuture(false);
    }

    List<ChildRecord> inPartitions(Set<Object> partitionKeys);

    /** The records with the given names, without those that do not exist. */
    List<ChildRecord> named(Set<String> names);

    /** The records of existing children that may have caused the death of a node. */
    List<ChildRecord> suspects();

    /** See {@link Registry#takeChanged}. */
    @Nullable
    Set<String> takeChanged();

    @Override
    default CompletableFuture<Outcome> compareAndSet(@Nullable ChildRecord expected, ChildRecord update) {
        return compareAndSet(expected, update, Condition.NONE);
    }

    /**
     * Changes a record if it still has the expected revision and the condition holds. Waits for the store only for a
     * short time: see {@link Outcome#stored}.
     */
    CompletableFuture<Outcome> compareAndSet(@Nullable ChildRecord expected, ChildRecord update, Condition condition);

    /**
     * Creates the record of a new child. The future fails with a {@link RecordStoreException} when the member that should
     * keep the record does not have this library, or when the store does not save it. The name is free again then.
     */
    CompletableFuture<Outcome> create(@Nullable ChildRecord previous, ChildRecord created, Condition condition);

    /** Removes an expired tombstone, unless the name was started again. */
    void purge(ChildRecord tombstone);

    /** Saves the last state of a child in the store only, unless the store has a later change of its record. */
    void saveState(ChildRecord record, byte[] state, long now);

    /** See {@link Registry#memberLeft}. */
    void memberLeft();

    /** Whether the records of a partition are lost when it loses its owner and so many backups at once. */
    boolean losesRecordsWith(int lostBackups);

    /** Checks that the store answers, and still has what it has confirmed. Called at each sweep. */
    void checkStore();

    /** Whether the store has all changes. */
    NodeReport.Store storeReport();

    /** Brings back the records of these partitions that only the store has, and returns their number. */
    int restore(Set<Object> partitionKeys) throws Exception;

    /** Loads the records behind these placeholders again, because someone may have repaired or deleted their rows. */
    void reloadUnreadable(List<ChildRecord> placeholders) throws Exception;

    /** Whether the store has lost confirmed changes since the last {@link #writeBack} began. */
    boolean needsWriteBack();

    /** Saves each record of these partitions that is ahead of its row. */
    void writeBack(Set<Object> partitionKeys) throws Exception;
}
