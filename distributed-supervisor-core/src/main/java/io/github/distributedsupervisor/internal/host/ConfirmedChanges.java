package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.internal.child.RunningChild;
import io.github.distributedsupervisor.internal.records.ChildRecord;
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
    private final ControlThread threads;
    private final boolean insistsOnBackups;
    private volatile Supplier<CompletableFuture<@Nullable Void>> confirmation =
            () -> CompletableFuture.completedFuture(null);

    ConfirmedChanges(ChildHost host, ControlThread threads, boolean insistsOnBackups) {
        this.host = host;
        this.threads = threads;
        this.insistsOnBackups = insistsOnBackups;
    }

    /** @param newConfirmation see {@link #confirmation} */
    void confirmBy(Supplier<CompletableFuture<@Nullable Void>> newConfirmation) {
        this.confirmation = newConfirmation;
    }

    /** See {@link ChildHost#confirmation}. */
    CompletableFuture<@Nullable Void> confirmation() {
        return confirmation.get();
    }

    /** Changes the record of a child. The future tells where the change is saved. Any thread. */
    CompletableFuture<Checkpoint> change(RunningChild process, UnaryOperator<ChildRecord> change) {
        return submit(process, change, new Demand(insistsOnBackups, false));
    }

    /** Like {@link #change}, but writes again until the backups have it, and the store if that is demanded. The
     * caller limits the time by completing the future. */
    CompletableFuture<Checkpoint> commit(RunningChild process, UnaryOperator<ChildRecord> change, boolean stored) {
        return submit(process, change, new Demand(true, stored));
    }

    private record Demand(boolean backups, boolean store) {}

    private CompletableFuture<Checkpoint> submit(
            RunningChild process, UnaryOperator<ChildRecord> change, Demand demand) {
        CompletableFuture<Checkpoint> written = new CompletableFuture<>();
        threads.control().execute(() -> write(process, change, demand, written));
        return written;
    }

    private void write(
            RunningChild process,
            UnaryOperator<ChildRecord> change,
            Demand demand,
            CompletableFuture<Checkpoint> written) {
        Runnable replaced =
                () -> written.completeExceptionally(new IllegalStateException("this instance was replaced"));
        HostedChild child = host.find(process.name());
        if (child == null || !child.isCurrent(process)) {
            replaced.run();
            return;
        }
        host.change(
                child,
                change,
                () -> {
                    host.dueRuns.setAlarm(child);
                    if (demand.store() && !child.stored) {
                        threads.control().after(STORE_RETRY_MILLIS, () -> {
                            if (!written.isDone()) {
                                write(process, change, demand, written);
                            }
                        });
                    } else if (child.backedUp || !demand.backups() || written.isDone()) {
                        confirm(child.stored ? Checkpoint.STORED : Checkpoint.IN_CLUSTER, written);
                    } else {
                        write(process, change, demand, written);
                    }
                },
                replaced);
    }

    /**
     * Waits for the confirmation before it reports the change. This node may be cut off without knowing it, and then
     * the change may be lost.
     */
    private void confirm(Checkpoint where, CompletableFuture<Checkpoint> written) {
        confirmation()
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
