package io.github.distributedsupervisor.internal.records;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** What a coordinator does with the records of children that no node runs. No method blocks. */
public interface RecordClaims {

    /**
     * Creates the record of a new child. The future fails with a {@link RecordStoreException} when the member that should
     * keep the record does not have this library, or when the database has not confirmed the row.
     */
    CompletableFuture<Outcome> create(@Nullable ChildRecord previous, ChildRecord created, Condition condition);

    /**
     * Changes a record if it still has the expected revision and the condition holds.
     */
    CompletableFuture<Outcome> compareAndSet(@Nullable ChildRecord expected, ChildRecord update, Condition condition);

    /** Whether this record, or a new one for null, may be changed although a lost node may still run children. */
    default boolean mayTakeAtOnce(@Nullable ChildRecord record) {
        return false;
    }

    /** Whether a suspicion may be written into the record of a lost host, which may still release the child. */
    default boolean maySuspect(ChildRecord record, BooleanSupplier lostNodesHaveStopped) {
        return true;
    }

    /** The host that the record of a new child names. Null if the chosen node must claim the child itself. */
    default @Nullable String firstHost(String chosen) {
        return chosen;
    }

    /** Whether a request may start a new child whose record was written earlier. Otherwise it can only wait for the start. */
    default boolean mayBegin(ChildRecord created) {
        return true;
    }

    /** Whether this node has claimed the child with a write that has taken effect after it was given up. */
    default boolean isLateClaim(ChildRecord record) {
        return false;
    }

    /** Whether a tombstone can stand for the end of this incarnation. */
    default boolean mayHaveEnded(ChildRecord tombstone, long incarnation) {
        return tombstone.incarnation() == incarnation;
    }
}
