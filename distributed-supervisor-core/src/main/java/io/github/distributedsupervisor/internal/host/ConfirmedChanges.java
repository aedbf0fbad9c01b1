package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.internal.child.RunningChild;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordSaves;
import io.github.distributedsupervisor.internal.support.ControlThread;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Writes the changes that running children make to their own records, such as checkpoints. Tells a child when the
 * cluster certainly has its change.
 */
final class ConfirmedChanges {

    private static final long STORE_RETRY_MILLIS = 500;

    private final ChildHost host;
    private final RecordSaves records;
    private final ControlThread threads;
    private final boolean insistsOnBackups;
    private final Supplier<CompletableFuture<@Nullable Void>> confirmation;

    ConfirmedChanges(
            ChildHost host,
            RecordSaves records,
            ControlThread threads,
            boolean insistsOnBackups,
            Supplier<CompletableFuture<@Nullable Void>> confirmation) {
        this.confirmation = confirmation;
        this.host = host;
        this.records = records;
        this.threads = threads;
        this.insistsOnBackups = insistsOnBackups;
    }

    /** Changes the record of a child. The future tells where the change is saved. Any thread. */
    CompletableFuture<Checkpoint> change(RunningChild process, UnaryOperator<ChildRecord> change) {
        return submit(new Change(process, change, insistsOnBackups, false, new CompletableFuture<>()));
    }

    /** Like {@link #change}, but waits until the backups have it, and the store if that is demanded. The
     * caller limits the time by completing the future. */
    CompletableFuture<Checkpoint> commit(RunningChild process, UnaryOperator<ChildRecord> change, boolean stored) {
        return submit(new Change(process, change, true, stored, new CompletableFuture<>()));
    }

    /** A change, what it waits for, and the future of its caller. */
    private record Change(
            RunningChild process,
            UnaryOperator<ChildRecord> update,
            boolean needsBackups,
            boolean needsStore,
            CompletableFuture<Checkpoint> written) {

        void replaced() {
            written.completeExceptionally(new IllegalStateException("this instance was replaced"));
        }
    }

    private CompletableFuture<Checkpoint> submit(Change change) {
        threads.control().execute(() -> write(change));
        return change.written();
    }

    private void write(Change change) {
        HostedChild child = host.find(change.process().name());
        if (child == null || !child.isCurrent(change.process())) {
            change.replaced();
        } else {
            host.change(child, change.update(), () -> inMap(change, child), change::replaced);
        }
    }

    private void inMap(Change change, HostedChild child) {
        host.dueRuns.setAlarm(child);
        if (change.needsBackups() && !child.backedUp) {
            writeAgain(change);
        } else if (change.needsStore() && !child.stored) {
            awaitStore(change, records.whenStored(child.record()));
        } else {
            confirm(child.stored ? Checkpoint.STORED : Checkpoint.IN_CLUSTER, change.written());
        }
    }

    /** Ends the wait with the change, or a long outage would keep each state in memory. */
    private void awaitStore(Change change, CompletableFuture<Boolean> saved) {
        var unused = saved.thenAcceptAsync(stored -> inStore(change, stored), threads.control());
        var unusedToo = change.written().whenCompleteAsync((where, failure) -> saved.complete(false), Runnable::run);
    }

    /** After a save that was superseded or refused, the next change of the map shows whether the instance was replaced. */
    private void inStore(Change change, boolean stored) {
        if (stored) {
            confirm(Checkpoint.STORED, change.written());
        } else {
            threads.control().after(STORE_RETRY_MILLIS, () -> writeAgain(change));
        }
    }

    private void writeAgain(Change change) {
        if (!change.written().isDone()) {
            write(change);
        }
    }

    /**
     * Waits for the confirmation before it reports the change. This node may be cut off without knowing it, and then
     * the change may be lost.
     */
    private void confirm(Checkpoint where, CompletableFuture<Checkpoint> written) {
        records.whenConfirmed(where == Checkpoint.STORED, confirmation)
                .whenCompleteAsync(
                        (confirmed, failure) -> {
                            if (failure == null) {
                                written.complete(where);
                            } else {
                                written.completeExceptionally(failure);
                            }
                        },
                        Runnable::run);
    }
}
