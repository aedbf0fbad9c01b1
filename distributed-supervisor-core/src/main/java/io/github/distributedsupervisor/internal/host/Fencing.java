package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.RecordSaves;
import io.github.distributedsupervisor.internal.support.ControlThread;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Knows whether the children of this node must stop because they may run on other nodes, and passes on their last
 * states. Control thread only.
 */
public final class Fencing {

    private final RecordSaves records;
    private final ControlThread threads;
    private final HostParts.Node node;
    private boolean on;
    private volatile boolean onForListeners;
    /** Stays when the fencing ends, because a child may stop later. */
    private @Nullable Keeper keeper;

    /** Keeps the states of fenced children. */
    public interface Keeper {

        void keep(ChildRecord record, byte[] state);

        /** The last state of this child is in its row. */
        void forget(String name);
    }

    Fencing(RecordSaves records, ControlThread threads, HostParts.Node node) {
        this.node = node;
        this.records = records;
        this.threads = threads;
    }

    /** Whether some children may not run here now. */
    boolean isOn() {
        return on || onForListeners;
    }

    /** Whether this child may not run here now. */
    boolean stops(ChildRecord record) {
        return stopsItsKind(record) || (LeasePromise.leaseOf(record) != null && leaseOf(record) == null);
    }

    /** The same for a new claim of that child. */
    boolean stopsItsKind(ChildRecord record) {
        LeasePromise promise = LeasePromise.of(record);
        LeasePromise.Kind kind = promise == null ? LeasePromise.Kind.WORKER : promise.kind();
        return (on && kind != LeasePromise.Kind.ENTITY) || (onForListeners && kind == LeasePromise.Kind.LISTENER);
    }

    /** The short lease in this record, unless this process has given it up. */
    @Nullable
    Lease leaseOf(ChildRecord record) {
        String id = LeasePromise.leaseOf(record);
        ShortLeases.Own own = id == null ? null : node.shortLeases().own();
        return own != null && own.id().equals(id) ? own.lease() : null;
    }

    void begin(Keeper newKeeper) {
        keeper = newKeeper;
        on = true;
    }

    void end() {
        on = false;
    }

    /** Names the keeper for children that stop without a {@link #begin}. */
    void keepIn(Keeper newKeeper) {
        keeper = newKeeper;
    }

    /** Like {@link #begin} and {@link #end}, for the listeners alone. */
    void setForListeners(boolean now) {
        onForListeners = now;
    }

    /** Any thread. */
    boolean isOnForListeners() {
        return onForListeners;
    }

    /** Keeps the state with which a fenced child has stopped. */
    void keep(HostedChild child, byte @Nullable [] state) {
        byte[] kept = records.stateToMerge(state, child.process().isDurable());
        if (kept != null) {
            Objects.requireNonNull(keeper).keep(child.record().withSpec(child.writer.plannedSpec()), kept);
        }
    }

    /** Gives the other nodes the last change of a fenced child, if the records accept that from a dropped host. */
    void release(HostedChild child, UnaryOperator<ChildRecord> change) {
        if (child.record().spec().restart() != Restart.TEMPORARY) {
            child.writer.afterFencing(change, this::release);
        }
    }

    private boolean release(ChildRecord released) {
        CompletableFuture<Boolean> saved = records.releaseAfterFencing(released);
        if (saved != null) {
            var unused = saved.thenAcceptAsync(
                    stored -> {
                        if (stored) {
                            Objects.requireNonNull(keeper).forget(released.name());
                        }
                    },
                    threads.control());
        }
        return saved != null;
    }
}
