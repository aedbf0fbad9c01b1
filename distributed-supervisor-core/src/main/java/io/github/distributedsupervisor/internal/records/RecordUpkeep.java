package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.operations.NodeReport;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What the sweep does for the records. The defaults are those of the network set-up.  */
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

    /** Checks that the store answers, and still has what it has confirmed. Called at each sweep. */
    default void checkStore() {}

    /** Warns if the records fill the heap. Blocks. */
    default void checkHeap() {}

    /** While the database is down, gives up the writes that change only the status of a child. For a node that leaves. */
    default void giveUpStatusWrites() {}

    /** Whether the store has all changes. */
    default NodeReport.Store storeReport() {
        return NodeReport.Store.IN_STEP;
    }

    /** Has the records behind these placeholders loaded again soon, because someone may have repaired or deleted their rows. */
    default void reloadUnreadable(List<ChildRecord> placeholders) {}

    /** Takes the names that any node may have {@linkplain #rename replaced} by now, so that their rows are not missed. The test may block. */
    default void expectRenaming(Predicate<String> names) {}

    /** Replaces the record of a child without a host by one with another name, unless it has changed or that name has a row. Blocks. */
    default boolean rename(ChildRecord child, ChildRecord renamed) {
        throw new UnsupportedOperationException("only entities are renamed, which need a database");
    }

    /**
     * Tries to put a purged tombstone in the place of an unreadable record. Returns false if that is never possible here.
     *
     * @param runsNowhere stops the child, and tells whether no node can run it any more
     */
    default boolean purgeUnreadable(String name, BooleanSupplier runsNowhere) {
        return false;
    }
}
