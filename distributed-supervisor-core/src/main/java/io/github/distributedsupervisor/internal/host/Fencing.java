package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordSaves;
import io.github.distributedsupervisor.internal.support.ControlThread;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Knows whether the children of this node must stop because they may run on other nodes, and passes on their last
 * states. Control thread only.
 */
public final class Fencing {

    private final RecordSaves records;
    private final ControlThread threads;
    private final Predicate<ChildRecord> hasShortTolerance;
    private boolean on;
    private boolean onForShort;
    /** Stays when the fencing ends, because a child may stop later. */
    private @Nullable Keeper keeper;

    /** Keeps the states of fenced children. */
    public interface Keeper {

        void keep(ChildRecord record, byte[] state);

        /** The last state of this child is in its row. */
        void forget(String name);
    }

    Fencing(RecordSaves records, ControlThread threads, Predicate<ChildRecord> hasShortTolerance) {
        this.hasShortTolerance = hasShortTolerance;
        this.records = records;
        this.threads = threads;
    }

    /** Whether some children may not run here now. */
    boolean isOn() {
        return on || onForShort;
    }

    /** Whether this child may not run here now. */
    boolean stops(ChildRecord record) {
        return on || (onForShort && hasShortTolerance.test(record));
    }

    void begin(Keeper newKeeper) {
        keeper = newKeeper;
        on = true;
    }

    void end() {
        on = false;
    }

    /** Like {@link #begin}, for entities and listeners. The two begin and end independently. */
    void beginForShort(Keeper newKeeper) {
        keeper = newKeeper;
        onForShort = true;
    }

    void endForShort() {
        onForShort = false;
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
