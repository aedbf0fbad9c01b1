package io.github.distributedsupervisor.internal.store;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.spi.ChildStore;
import io.github.distributedsupervisor.spi.StoredChild;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A store that gives a result for each row, and knows the versions of its rows. An exception leaves all results unknown. */
public interface BatchStore extends ChildStore, Refusing {

    /** How many threads write at once, unless the store has a limit of its own. */
    int CONCURRENT_WRITES = 8;

    /** The reason behind {@link WriteResult#REFUSED}. */
    String NOT_LISTED = "the database has refused the change, because it does not list this node as active";

    /** Which change of a record the store has. */
    record Version(long incarnation, long revision, boolean removed) {

        public static Version of(StoredChild child) {
            return new Version(child.incarnation(), child.revision(), child.removed());
        }

        public static Version of(ChildRecord record) {
            return new Version(record.incarnation(), record.revision(), !record.live());
        }

        public boolean isAfter(Version other) {
            return incarnation == other.incarnation ? revision > other.revision : incarnation > other.incarnation;
        }
    }

    /** Whether a batch costs less than a call for each of its rows. Does not block. */
    default boolean savesTogether() {
        return false;
    }

    /** How many writes can be under way without waiting for each other. Does not block. */
    default int concurrentWrites() {
        return CONCURRENT_WRITES;
    }

    /** The same store, whose reads leave a connection to claims and saves. Does not block. */
    default BatchStore inBackground() {
        return this;
    }

    /** Saves children with different names, unless their rows are newer. Returns the results in the same order. */
    List<WriteResult> saveAll(List<StoredChild> children);

    /** Deletes a row if it is a tombstone. */
    WriteResult delete(String name);

    /** The versions of all rows, by name. */
    Map<String, Version> versions();

    /** The versions of some rows. Names without a row are missing. */
    default Map<String, Version> versions(Collection<String> names) {
        Map<String, Version> versions = new HashMap<>(versions());
        versions.keySet().retainAll(names);
        return versions;
    }

    @Override
    default Set<String> names() {
        return versions().keySet();
    }

    @Override
    default void save(StoredChild child) {
        requireListed(saveAll(List.of(child)).get(0));
    }

    @Override
    default void forget(String name) {
        requireListed(delete(name));
    }

    private static void requireListed(WriteResult result) {
        if (result == WriteResult.REFUSED) {
            throw new IllegalStateException(NOT_LISTED);
        }
    }
}
