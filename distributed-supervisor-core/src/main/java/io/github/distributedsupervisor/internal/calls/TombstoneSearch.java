package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.internal.calls.Whereabouts.Found;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordLookup;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the receipts that an ended child has left, so that a repeated call gets its answer. Any thread.
 *
 * @param reader reads the current record of a name
 */
record TombstoneSearch(
        NodeDirectory directory,
        RecordLookup records,
        Function<String, CompletableFuture<@Nullable ChildRecord>> reader,
        Supplier<CompletableFuture<@Nullable Void>> leaseRound,
        Timer timer) {

    /** A search that never ends would hold up all later messages to that name. After this time, it begins again. */
    private static final long CONFIRMATION_MILLIS = 10_000;

    /** A call may have ended its entity under the plain name, and lost its answer. */
    CompletableFuture<Found> findEnded(String plain) {
        return reader.apply(plain)
                .thenComposeAsync(record -> ended(record == null || record.live() ? null : record), Runnable::run);
    }

    /** A tombstone has the answers to repeated calls. It may be only in its row, or may have just been restored. */
    CompletableFuture<Found> findRemains(String name) {
        return reader.apply(name)
                .thenComposeAsync(
                        record -> record != null && record.live()
                                ? CompletableFuture.completedFuture(Found.ON_ITS_WAY)
                                : ended(record),
                        Runnable::run);
    }

    /** A receipt answers a call only when it is confirmed, as for a child that runs. */
    CompletableFuture<Found> ended(@Nullable ChildRecord tombstone) {
        if (tombstone == null || !tombstone.hasReceipts(directory.epochMillis())) {
            return CompletableFuture.completedFuture(Found.NOTHING);
        }
        return timer.limit(records.whenFinal(tombstone, leaseRound), CONFIRMATION_MILLIS)
                .thenComposeAsync(
                        stored -> stored
                                ? remainsOf(tombstone)
                                : CompletableFuture.completedFuture(Found.delayed("its end is not stored yet")),
                        Runnable::run);
    }

    /** Reads again, because the confirmation may have come only after a merge, which has replaced the tombstone. */
    private CompletableFuture<Found> remainsOf(ChildRecord tombstone) {
        return reader.apply(tombstone.name())
                .thenApplyAsync(
                        now -> now != null && !now.live() && now.startId().equals(tombstone.startId())
                                ? Found.ended(now.state())
                                : Found.ON_ITS_WAY,
                        Runnable::run);
    }
}
