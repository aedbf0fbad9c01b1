package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.operations.NodeReport;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** What the sweep does to keep the map and the store in step. Methods that throw an exception block. */
public interface RecordUpkeep {

    /** How long the record of a removed child is kept. */
    long TOMBSTONE_MILLIS = 3_600_000;

    /** See {@link Registry#takeChanged}. */
    @Nullable
    Set<String> takeChanged();

    /** Removes an expired tombstone, unless the name was started again. */
    void purge(ChildRecord tombstone);

    /** See {@link Registry#memberLeft}. */
    void memberLeft();

    /** Whether the records of a partition are lost when it loses its owner and so many backups at once. */
    boolean losesRecordsWith(int lostBackups);

    /** Whether entries leave the map on purpose, so that a missing one means nothing. */
    default boolean evictsEntries() {
        return false;
    }

    /** Checks that the store answers, and still has what it has confirmed. Called at each sweep. */
    void checkStore();

    /** Warns if the records fill the heap. Blocks. */
    default void checkHeap() {}

    /** While the database is down, gives up the writes that change only the status of a child. For a node that leaves. */
    default void giveUpStatusWrites() {}

    /** Whether the store has all changes. */
    NodeReport.Store storeReport();

    /** Brings back the records of these partitions that only the store has, and returns their number. */
    int restore(Set<Object> partitionKeys, Hosts hosts) throws Exception;

    /** Loads the records behind these placeholders again, because someone may have repaired or deleted their rows. */
    void reloadUnreadable(List<ChildRecord> placeholders) throws Exception;

    /** Whether the store has lost confirmed changes since the last {@link #writeBack} began. */
    boolean needsWriteBack();

    /** Saves each record of these partitions that is ahead of its row. */
    void writeBack(Set<Object> partitionKeys) throws Exception;

    /**
     * Tries to put a purged tombstone in the place of an unreadable record. Returns false if that is never possible here.
     *
     * @param runsNowhere stops the child, and tells whether no node can run it any more
     */
    default boolean purgeUnreadable(String name, BooleanSupplier runsNowhere) {
        return false;
    }
}
