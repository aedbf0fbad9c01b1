package io.github.distributedsupervisor.internal.records;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The sleeping children that no node has in its memory. A method that blocks fails with a {@link RecordStoreException}. */
public interface SleepingChildren {

    /** For a map that has the sleeping children too. */
    SleepingChildren NONE = new SleepingChildren() {};

    /**
     * Selects children.
     *
     * @param type null for all
     */
    record Filter(String prefix, String contains, @Nullable String type) {

        public static final Filter ALL = new Filter("", "", null);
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

    /** The last numbers by type on the one node that counts, and none on the others. */
    default Map<String, Long> counts() {
        return Map.of();
    }
}
