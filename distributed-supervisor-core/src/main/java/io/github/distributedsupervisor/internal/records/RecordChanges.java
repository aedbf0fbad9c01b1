package io.github.distributedsupervisor.internal.records;

import java.util.Optional;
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
     * false when the store will never have this record. A caller that gives up completes it.
     */
    default CompletableFuture<Boolean> whenStored(ChildRecord record) {
        return CompletableFuture.completedFuture(false);
    }

    /** Whether there is a store. */
    default boolean isStored() {
        return false;
    }

    /** Like {@link #compareAndSet}, for a child of this node, one change after the other. */
    default CompletableFuture<Outcome> save(@Nullable ChildRecord expected, ChildRecord update) {
        return compareAndSet(expected, update);
    }

    /** Whether the rows own the children. A stored change then needs no other confirmation, and the map proves nothing. */
    default boolean rowsDecide() {
        return false;
    }

    /** Why a child that stops now could not start again; null when it could. */
    default @Nullable String whyNothingStarts() {
        return null;
    }

    /** Empty when the map has the sleeping children too. */
    default Optional<SleepingChildren> sleeping() {
        return Optional.empty();
    }
}
