package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.operations.ChildCounts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The sleeping children that no node has in its memory. A method that blocks fails with a {@link RecordStoreException}. */
public interface SleepingChildren {

    /** For a map that has the sleeping children too. */
    SleepingChildren NONE = new SleepingChildren() {};

    /** From when on a child counts as due: more than the sweeps by which it wakes before its run, and the one between two polls. */
    int SWEEPS_AHEAD = 5;

    /** A child is not {@code PASSIVE} once a node has found that it cannot wake. */
    Set<ChildStatus> STATUSES = Set.of(ChildStatus.PASSIVE, ChildStatus.WAITING, ChildStatus.UNREADABLE);

    /**
     * Selects children.
     *
     * @param type null for all
     * @param status one of {@link #STATUSES}; null for all
     * @param alsoAwake whether all other children that exist are selected too, so that none slips through by waking
     */
    record Filter(
            String prefix,
            String contains,
            @Nullable String type,
            @Nullable ChildStatus status,
            boolean alsoAwake) {
        public static final Filter ALL = new Filter("", "", null);

        public Filter(String prefix, String contains, @Nullable String type) {
            this(prefix, contains, type, null);
        }

        public Filter(String prefix, String contains, @Nullable String type, @Nullable ChildStatus status) {
            this(prefix, contains, type, status, false);
        }

        public Filter withAwake() {
            return new Filter(prefix, contains, type, null, true);
        }
    }

    /** Whether the child of this record is one of them. */
    default boolean includes(ChildRecord record) {
        return false;
    }

    /** The next matching names in their order. Blocks. */
    default List<String> names(Filter filter, String after, int limit) {
        return List.of();
    }

    /** How many children match, up to a limit that keeps the statement short. Blocks. */
    default long total(Filter filter) {
        return 0;
    }

    /** Passes on all records, a few at a time. Blocks. */
    default void forEach(Consumer<List<ChildRecord>> action) {}

    /** The last numbers on the one node that counts, and none on the others. */
    default ChildCounts counts() {
        return new ChildCounts(Map.of());
    }

    /** Notes that so many rows have changed, so that the numbers may be outdated. Does not block. */
    default void recountAfter(long changes) {}
}
