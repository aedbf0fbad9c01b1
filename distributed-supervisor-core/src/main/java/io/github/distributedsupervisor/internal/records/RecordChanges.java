package io.github.distributedsupervisor.internal.records;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Saves the records of the children of one node. It is the part of {@link Records} that the test kit keeps in memory. */
public interface RecordChanges {

    /**
     * Changes a record if it still has the expected revision. The future fails only when the supervisor stops.
     *
     * @param expected null when there must be no record
     */
    CompletableFuture<Outcome> compareAndSet(@Nullable ChildRecord expected, ChildRecord update);

    /**
     * Saves a record only in the store. Used when the last node shuts down, because the map is then lost. Fails when
     * the store does not save the record, or when there is no store.
     */
    CompletableFuture<Boolean> saveLast(ChildRecord last);

    /**
     * Waits for the save of a record whose change has gone on without the store, however long that takes. Completes with
     * false when the store will never have this record.
     */
    default CompletableFuture<Boolean> whenStored(ChildRecord record) {
        return CompletableFuture.completedFuture(false);
    }

    /** Whether there is a store. */
    default boolean isStored() {
        return false;
    }
}
