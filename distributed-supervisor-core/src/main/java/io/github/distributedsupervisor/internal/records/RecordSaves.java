package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a host does with the records of its children. No method blocks. The test kit implements it in memory.
 */
public interface RecordSaves {

    /** The memory of the copies of this node's records that are on their way into the map, or out of it. */
    default long passingBytes() {
        return 0;
    }

    /** Like {@link #compareAndSet}, for a child of this node, one change after the other. */
    default CompletableFuture<Outcome> save(@Nullable ChildRecord expected, ChildRecord update) {
        return compareAndSet(expected, update);
    }

    /**
     * Changes a record if it still has the expected revision. The future fails only when the supervisor stops.
     *
     * @param expected null when there must be no record
     */
    CompletableFuture<Outcome> compareAndSet(@Nullable ChildRecord expected, ChildRecord update);

    /**
     * Waits for the save of a record whose change has gone on without the store, however long that takes. Completes with
     * false when the store will never have this record. A caller that gives up completes it.
     */
    default CompletableFuture<Boolean> whenStored(ChildRecord record) {
        return CompletableFuture.completedFuture(false);
    }

    /**
     * Completes when no other node can undo a change that was just written. This node may be cut off without knowing it, so
     * that takes a round of the lease, unless the change is in a row that owns its child.
     *
     * @param stored whether the store has the change
     */
    default CompletableFuture<@Nullable Void> whenConfirmed(
            boolean stored, Supplier<CompletableFuture<@Nullable Void>> leaseRound) {
        return leaseRound.get();
    }

    /**
     * Saves the last change of a child that was stopped because this node has lost its lease. The other nodes then get its
     * state, and need not wait. Completes with whether the next instance has that state.
     *
     * @return null if nothing is written, because only a node with a lease may change the record
     */
    default @Nullable CompletableFuture<Boolean> releaseAfterFencing(ChildRecord released) {
        return null;
    }

    /** The part of the last state of a fenced child that its next instance may merge; null for none. */
    default byte @Nullable [] stateToMerge(byte @Nullable [] last, boolean durable) {
        return last;
    }

    /**
     * Settles a difference between a child of this node and its entry in the map. Runs at most one of the actions.
     *
     * @param followEntry runs at once if the entry is the valid record
     * @param replaced runs later, on any thread, if the valid record is elsewhere and another node has taken the child
     */
    default void verifyOwnership(ChildRecord own, Runnable followEntry, Runnable replaced) {
        followEntry.run();
    }

    /** The record of a child that acts only in its runs: with the promise of {@link BetweenRuns}, if others can rely on it. */
    default ChildRecord betweenRuns(ChildRecord record) {
        return record;
    }

    /** An estimate of the memory that the sleep of a child with a record of this size would free, in bytes. */
    default long freedBySleep(int recordBytes) {
        return 0;
    }

    /** Why the database that has the valid records does not answer; null when it does. */
    default @Nullable String outage() {
        return null;
    }

    /** Completes with the time for which that database has not answered; empty if it answers now. Asks it unless an outage is known. */
    default CompletableFuture<OptionalLong> outageMillis() {
        return CompletableFuture.completedFuture(OptionalLong.empty());
    }

    /** Why a child that stops now could not start again; null when it could. */
    default @Nullable String whyNothingStarts() {
        String outage = outage();
        return outage == null ? null : "no child can wake or move while the database does not answer: " + outage;
    }

    /** Whether rows own the children. Entries then leave the map on purpose, so a missing one means nothing. */
    default boolean isStored() {
        return false;
    }

    /** The sleeping children that no node has in its memory. */
    default SleepingChildren sleeping() {
        return SleepingChildren.NONE;
    }

    /** Null when the receipts of request keys stay in the records. */
    default @Nullable ReceiptStore receipts() {
        return null;
    }

    // ---- transactional children

    /** Called before such a child starts. Throws an exception when it may not. */
    default Transactions transactions() {
        throw new NotCommittedException(
                "a transactional child needs the database set-up. Give the application a DataSource and remove"
                        + " distributed-supervisor.cluster.type=network, cluster.members and cluster.kubernetes.service-dns."
                        + " A worker with a @Transactional method can do without, with @Durable(separateSql = true)");
    }

    /** Tells the other nodes of a change that a transaction has committed. */
    default CompletableFuture<Outcome> committed(ChildRecord before, ChildRecord after) {
        return compareAndSet(before, after);
    }

    /** Lets any node take a child from its row, after it has left this node without a last change. */
    default void letGo(ChildRecord last) {}

    /** Deletes the tombstone of a child that has never run. Completes when that is done or has failed. */
    default CompletableFuture<?> erase(ChildRecord tombstone) {
        return CompletableFuture.completedFuture(null);
    }
}
