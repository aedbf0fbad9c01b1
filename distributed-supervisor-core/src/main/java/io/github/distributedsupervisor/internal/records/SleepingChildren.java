package io.github.distributedsupervisor.internal.records;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The sleeping children that no node has in its memory. A method that blocks fails with a {@link RecordStoreException}. */
public interface SleepingChildren {

    /**
     * Selects children.
     *
     * @param type null for all
     */
    record Filter(String prefix, String contains, @Nullable String type) {

        public static final Filter ALL = new Filter("", "", null);
    }

    /** The next matching names in their order. Blocks. */
    List<String> names(Filter filter, String after, int limit);

    /** How many children match, up to a limit that keeps the statement short. Blocks. */
    long total(Filter filter);

    /** Passes on all records, a few at a time. Blocks. */
    void forEach(Consumer<List<ChildRecord>> action);

    /** The last numbers by type on the one node that counts, and none on the others. */
    Map<String, Long> counts();
}
