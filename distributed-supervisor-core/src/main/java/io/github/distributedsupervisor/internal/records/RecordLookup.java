package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.ChildFailure;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads records for senders, operators and coordinators. Methods for one record do not block. Methods for many records block,
 * and return an {@linkplain ChildRecord#isOutline outline} for a large record. A set of partitions is given by one key from each.
 */
public interface RecordLookup {

    /** Where a sender looks next for a child without a {@link #hint}. */
    enum Search {
        /** There is no such child. */
        NOWHERE,
        /** At its coordinator, which answers only while the cluster lacks no nodes. */
        IN_WHOLE_CLUSTER,
        /** At its coordinator, which need not wait for lost nodes. */
        AT_ONCE
    }

    /** The memory for children that wake. */
    interface Room {

        Room ENDLESS = bytes -> CompletableFuture.completedFuture(true);

        /** Completes when a record of this size may come into memory, and fails if it may not. Any thread. */
        CompletableFuture<?> reserve(int recordBytes);
    }

    /** Reads a record, which may be a tombstone. */
    CompletableFuture<@Nullable ChildRecord> read(String name);

    /** Like {@link #read(String)}, but waits for room before it loads a large sleeping child from the database. */
    default CompletableFuture<@Nullable ChildRecord> read(String name, Room room) {
        return read(name);
    }

    /** Reads a record without the map, which is enough for a child with a short lease. */
    default CompletableFuture<@Nullable ChildRecord> readRow(String name) {
        return read(name);
    }

    /** Reads a record. Repeats a failed read until it succeeds or the supervisor stops. */
    CompletableFuture<@Nullable ChildRecord> readUntilAnswered(String name);

    /** Like {@link #readUntilAnswered}, with the state that was saved last. Other reads may leave out the changes of a running child. */
    default CompletableFuture<@Nullable ChildRecord> readWithState(String name) {
        return readUntilAnswered(name);
    }

    /** Reads enough to send a message. After null, only the coordinator knows whether the child exists. */
    default CompletableFuture<@Nullable ChildRecord> hint(String name) {
        return read(name);
    }

    /** Only a coordinator knows whether a record was removed from the map. */
    default Search searchWithoutHint(boolean hasCoordinator) {
        return hasCoordinator ? Search.IN_WHOLE_CLUSTER : Search.NOWHERE;
    }

    /** True if the child is awake, and that is cheaper to find out than its record. False proves nothing. */
    default CompletableFuture<Boolean> isKnownAwake(String name) {
        return CompletableFuture.completedFuture(false);
    }

    /** Whether a message waits for the end of this failure to wake its child, as it waits for a node. */
    default boolean isOutage(ChildFailure failure) {
        return false;
    }

    /**
     * Completes with whether the receipts in a tombstone may answer calls. The map may be ahead of the store, or be that
     * of a node which is cut off.
     *
     * @param leaseRound completes when this node is known not to be cut off
     */
    CompletableFuture<Boolean> whenFinal(ChildRecord tombstone, Supplier<CompletableFuture<@Nullable Void>> leaseRound);

    List<ChildRecord> inPartitions(Set<Object> partitionKeys);

    /** The records with the given names, without those that do not exist. */
    List<ChildRecord> named(Set<String> names);

    /** The records of existing children that may have caused the death of a node. */
    List<ChildRecord> suspects();

    /** The sleeping children that no node has in its memory. */
    SleepingChildren sleeping();

    /** Null when the receipts of request keys stay in the records. */
    default @Nullable ReceiptStore receipts() {
        return null;
    }

    /** Why this node does not run a child whose record names it; null unless an outage of the database is the cause. */
    default @Nullable String whyStoppedHere(ChildRecord record) {
        return null;
    }

    /** How long a node that was dropped from the list of active nodes may still run the child of this record. */
    default long waitMillis(ChildRecord record) {
        return 0;
    }
}
