package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Why and how a child leaves this node. {@link Departures} decides this, and {@link ChildLife#leave} carries it out.
 *
 * @param stop null when no process of the child runs
 * @param target where senders should look for the child first; null when this is not known
 */
record Departure(Kind kind, @Nullable Stop stop, @Nullable String target, Change change) {

    /** What becomes of the child. */
    enum Kind {
        /** It sleeps until it is needed. */
        SLEEP,
        /** The target claims it, or any node that can. An update is a hand-off with another spec. */
        HAND_OFF,
        /** All nodes shut down, so that no node can take it. */
        SHUTDOWN,
        /** It ends for good, and leaves a tombstone. */
        REMOVAL,
        /** This node has no lease, so the child may run on another node. */
        FENCING,
        /** Another instance has its record. */
        REPLACEMENT;

        StopReason usualReason() {
            return switch (this) {
                case SLEEP -> StopReason.PASSIVATED;
                case HAND_OFF -> StopReason.HANDOFF;
                case SHUTDOWN -> StopReason.NODE_STOPPING;
                case REMOVAL -> StopReason.TERMINATED;
                case FENCING -> StopReason.FENCED;
                case REPLACEMENT -> StopReason.SUPERSEDED;
            };
        }

        /** Whether the child still belongs to this node while it stops. */
        boolean isOwned() {
            return this != FENCING && this != REPLACEMENT;
        }

        /** Whether another instance may need its state. */
        boolean keepsState() {
            return this != REMOVAL && this != REPLACEMENT;
        }
    }

    /**
     * How its process is stopped.
     *
     * @param mayStay whether the child continues here if it is still busy after the hand-off timeout
     * @param ifAbandoned written at once if the child ignores its interruption; null for nothing
     */
    record Stop(
            StopReason reason,
            Shutdown limit,
            boolean mayStay,
            @Nullable UnaryOperator<ChildRecord> ifAbandoned) {

        Stop(StopReason reason, Shutdown limit, boolean mayStay) {
            this(reason, limit, mayStay, null);
        }
    }

    /** The last change of its record. */
    interface Change {

        /** The change for the state that the stop has captured, which may be none. */
        UnaryOperator<ChildRecord> with(byte @Nullable [] state);
    }
}
