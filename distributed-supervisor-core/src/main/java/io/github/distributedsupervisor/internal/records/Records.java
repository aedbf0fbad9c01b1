package io.github.distributedsupervisor.internal.records;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Saves the records of the children of one node. The test kit keeps them in memory instead of in a {@link Registry}.
 */
public interface Records {

    /**
     * Changes a record if it still has the expected revision. The future fails only when the supervisor stops.
     *
     * @param expected null when there must be no record
     */
    CompletableFuture<Outcome> compareAndSet(@Nullable ChildRecord expected, ChildRecord update);

    /**
     * Saves a record only in the store. Used when the last node shuts down, because the grid is then lost. Fails when
     * the store does not save the record, or when there is no store.
     */
    CompletableFuture<Boolean> saveLast(ChildRecord last);

    /** Whether there is a store. */
    default boolean isStored() {
        return false;
    }
}
