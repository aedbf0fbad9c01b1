package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.RecordSaves;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.turn.Confirmation;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells a child when the cluster certainly has a change that was written. Any thread.
 *
 * @param lease completes when this node is known not to be cut off
 */
record Confirmations(RecordSaves records, Supplier<CompletableFuture<@Nullable Void>> lease, Timer timer) {

    private static final long LIMIT_MILLIS = 30_000;
    private static final long STORE_RETRY_MILLIS = 500;

    /**
     * What the changes in one write wait for.
     *
     * @param isOfEarlierWrite whether any later write can confirm it, so that it proves nothing about this one
     */
    record Awaited(Confirmation kind, CompletableFuture<Checkpoint> confirmed, boolean isOfEarlierWrite) {}

    /** Returns the future that all who want this confirmation of a write share. */
    CompletableFuture<Checkpoint> join(List<Awaited> ofWrite, Confirmation kind) {
        if (kind == Confirmation.NONE) {
            return CompletableFuture.completedFuture(Checkpoint.IN_CLUSTER);
        }
        ofWrite.removeIf(each -> each.confirmed().isDone());
        for (Awaited each : ofWrite) {
            if (each.kind() == kind && !each.isOfEarlierWrite()) {
                return each.confirmed();
            }
        }
        Awaited added = new Awaited(kind, timer.limit(new CompletableFuture<>(), LIMIT_MILLIS), false);
        ofWrite.add(added);
        return added.confirmed();
    }

    /** @param writeAgain makes another write for which the same future waits */
    void await(Awaited awaited, ChildRecord written, Outcome outcome, Runnable writeAgain) {
        CompletableFuture<Checkpoint> confirmed = awaited.confirmed();
        boolean durable = awaited.kind() == Confirmation.DURABLE;
        if (confirmed.isDone()) {
            return;
        }
        if (!outcome.backedUp()) {
            writeAgain.run();
        } else if (durable && records.isStored() && !outcome.stored()) {
            awaitStore(written, confirmed, writeAgain);
        } else {
            confirm(outcome.stored() ? Checkpoint.STORED : Checkpoint.IN_CLUSTER, confirmed);
        }
    }

    /** After a save that was superseded or refused, the next write shows whether the instance was replaced. */
    private void awaitStore(ChildRecord written, CompletableFuture<Checkpoint> confirmed, Runnable writeAgain) {
        CompletableFuture<Boolean> saved = records.whenStored(written);
        var unused = saved.thenAcceptAsync(
                stored -> {
                    if (stored) {
                        confirm(Checkpoint.STORED, confirmed);
                    } else {
                        timer.unlessDone(confirmed, STORE_RETRY_MILLIS, writeAgain);
                    }
                },
                Runnable::run);
        // the wait ends with the confirmation, or a long outage would keep each state in memory
        var unusedToo = confirmed.whenCompleteAsync((where, failure) -> saved.complete(false), Runnable::run);
    }

    private void confirm(Checkpoint where, CompletableFuture<Checkpoint> confirmed) {
        var unused = records.whenConfirmed(where == Checkpoint.STORED, lease)
                .whenCompleteAsync(
                        (renewed, failure) -> {
                            if (failure == null) {
                                confirmed.complete(where);
                            } else {
                                confirmed.completeExceptionally(failure);
                            }
                        },
                        Runnable::run);
    }
}
