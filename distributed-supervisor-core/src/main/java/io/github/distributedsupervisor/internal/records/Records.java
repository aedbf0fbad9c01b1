package io.github.distributedsupervisor.internal.records;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One way to let the map and the store work together. Each part of a node uses it through the interface for its role. */
public interface Records extends RecordSaves, RecordClaims, RecordLookup, RecordUpkeep {

    /** What a take adds to the revision when the rows own the children. */
    long LEAP = 1_000_000_000;

    @Override
    default CompletableFuture<Outcome> compareAndSet(@Nullable ChildRecord expected, ChildRecord update) {
        return compareAndSet(expected, update, Condition.NONE);
    }

    @Override
    default CompletableFuture<Boolean> whenFinal(
            ChildRecord tombstone, Supplier<CompletableFuture<@Nullable Void>> leaseRound) {
        CompletableFuture<Boolean> saved = isStored() ? whenStored(tombstone) : CompletableFuture.completedFuture(true);
        return saved.thenComposeAsync(
                done -> done
                        ? whenConfirmed(isStored(), leaseRound).thenApplyAsync(confirmed -> true, Runnable::run)
                        : saved,
                Runnable::run);
    }

    @Override
    default SleepingChildren sleeping() {
        return SleepingChildren.NONE;
    }
}
