package io.github.distributedsupervisor.internal.records;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The records of one set-up: rows or the map. Each part of a node uses it through the interface for its role. */
public interface Records extends RecordSaves, RecordClaims, RecordLookup, RecordUpkeep {

    /** What a take adds to the revision  of a row. */
    long LEAP = 1_000_000_000;

    @Override
    default CompletableFuture<Outcome> compareAndSet(@Nullable ChildRecord expected, ChildRecord update) {
        return compareAndSet(expected, update, Condition.NONE);
    }

    @Override
    default @Nullable ReceiptStore receipts() {
        return null;
    }

    @Override
    default SleepingChildren sleeping() {
        return SleepingChildren.NONE;
    }
}
