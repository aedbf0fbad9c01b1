package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.child.RunningChild;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.support.ControlThread;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stops children that this node may not own any more: one child that was replaced, or all children because they
 * may run on other nodes. Control thread only.
 */
public final class Fencing {

    private final ChildHost host;
    private final ControlThread threads;
    /** Receives the states of the stopped children. Null while children may run here. */
    private @Nullable BiConsumer<ChildRecord, byte[]> keep;

    private volatile Consumer<String> saved = name -> {};
    private volatile Consumer<String> replacedLeft = name -> {};

    Fencing(ChildHost host, ControlThread threads) {
        this.host = host;
        this.threads = threads;
    }

    /** Whether no child may run here now. */
    boolean isOn() {
        return keep != null;
    }

    /**
     * Stops all children of this node, because they may run on other nodes. Changes their records only if the rows decide.
     *
     * @param newKeep receives the states of the children
     * @return completes when all children have stopped
     */
    public CompletableFuture<@Nullable Void> begin(BiConsumer<ChildRecord, byte[]> newKeep) {
        keep = newKeep;
        List<CompletableFuture<?>> stops = new ArrayList<>();
        for (HostedChild child : host.all()) {
            if (child.is(HostedChild.Stage.BACKING_OFF)) {
                host.forget(child, null);
                release(child, null);
            } else if (!child.leaving()) {
                stops.add(stop(child, StopReason.FENCED, newKeep));
            } else if (!child.abandoned() && !child.process().giveUpStop()) {
                // a child whose stop is given up stays here, and then stopIfActive is called
                stops.add(endProcess(child, StopReason.FENCED, newKeep));
            }
        }
        return CompletableFuture.allOf(stops.toArray(CompletableFuture<?>[]::new));
    }

    /**
     * Called when a child stays although it was about to leave this node. Stops it if no child may run here now, and
     * returns whether it did.
     */
    boolean stopIfActive(HostedChild child) {
        BiConsumer<ChildRecord, byte[]> keeper = keep;
        if (keeper != null) {
            stop(child, StopReason.FENCED, keeper);
        }
        return keeper != null;
    }

    /** Allows children to run and to start again. */
    public void end() {
        keep = null;
        host.all().forEach(child -> child.process().wake());
    }

    /** Stops an instance that was replaced by another one. */
    public void stopSilently(HostedChild child) {
        stop(child, StopReason.SUPERSEDED, (record, state) -> {});
    }

    /** Sets who hears the name of a replaced instance once it has left. Its record may still name this node. */
    public void onReplacedLeft(Consumer<String> listener) {
        replacedLeft = listener;
    }

    private CompletableFuture<?> stop(HostedChild child, StopReason reason, BiConsumer<ChildRecord, byte[]> keeper) {
        child.leaves();
        return endProcess(child, reason, keeper)
                .whenCompleteAsync(
                        (stopped, failure) -> {
                            host.events.stopped(child, reason);
                            host.abandoned.afterItsEnd(child, () -> {
                                host.forget(child, null);
                                if (reason == StopReason.SUPERSEDED) {
                                    replacedLeft.accept(child.name);
                                } else if (stopped != null) {
                                    release(child, stopped.state());
                                }
                            });
                        },
                        threads.control());
    }

    /** A row accepts the last change of a dropped host. The other nodes then get its state, and need not wait. */
    private void release(HostedChild child, byte @Nullable [] state) {
        if (host.records.rowsDecide() && child.record().spec().restart() != Restart.TEMPORARY && child.supersede()) {
            child.inTurn(() -> {
                ChildRecord released = Registry.resultOf(
                        child.record(),
                        host.stops.releaseAfterFencing(child, state).apply(child.record()));
                child.recorded(released, host.catalog());
                // not through the map, so that this node learns whether the next instance has the state
                var unused = host.records
                        .whenStored(released)
                        .thenAcceptAsync(
                                stored -> {
                                    if (stored) {
                                        saved.accept(child.name);
                                    }
                                },
                                threads.control());
                child.turnIsOver();
            });
        }
    }

    /** Sets who hears that the last state of a fenced child is in its row. */
    void onSaved(Consumer<String> listener) {
        saved = listener;
    }

    /** Also for a child that is about to leave this node. It may still run, until its record is written. */
    private CompletableFuture<RunningChild.Stopped> endProcess(
            HostedChild child, StopReason reason, BiConsumer<ChildRecord, byte[]> keeper) {
        child.mailbox.seal(null);
        child.process().giveUpCheckpoint();
        return child.process()
                .stop(reason, reason == StopReason.FENCED, child.record().spec().shutdown(), null)
                .thenApplyAsync(
                        stopped -> {
                            host.abandoned.report(child, stopped);
                            byte[] state = stopped.state();
                            // a caller may repeat what a durable child has not confirmed, so its state must not be
                            // merged
                            if (state != null
                                    && !(host.records.rowsDecide()
                                            && child.process().isDurable())) {
                                keeper.accept(child.record(), state);
                            }
                            return stopped;
                        },
                        threads.control());
    }
}
