package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.RecordSaves;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.turn.hosting.Confirmation;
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

    /**
     * What the changes in one write wait for.
     *
     * @param isOfEarlierWrite whether any later write can confirm it, so that it proves nothing about this one
     */
    record Awaited(CompletableFuture<Checkpoint> confirmed, boolean isOfEarlierWrite) {}

    /** Returns the future that all who want a confirmation of a write share. */
    CompletableFuture<Checkpoint> join(List<Awaited> ofWrite, Confirmation kind) {
        if (kind == Confirmation.NONE) {
            return CompletableFuture.completedFuture(Checkpoint.IN_CLUSTER);
        }
        ofWrite.removeIf(each -> each.confirmed().isDone());
        for (Awaited each : ofWrite) {
            if (!each.isOfEarlierWrite()) {
                return each.confirmed();
            }
        }
        Awaited added = new Awaited(timer.limit(new CompletableFuture<>(), LIMIT_MILLIS), false);
        ofWrite.add(added);
        return added.confirmed();
    }

    /** @param writeAgain makes another write for which the same future waits */
    void await(Awaited awaited, Outcome outcome, Runnable writeAgain) {
        CompletableFuture<Checkpoint> confirmed = awaited.confirmed();
        if (confirmed.isDone()) {
            return;
        }
        if (!outcome.backedUp()) {
            writeAgain.run();
        } else {
            confirm(outcome.stored() ? Checkpoint.STORED : Checkpoint.IN_CLUSTER, confirmed);
        }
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
