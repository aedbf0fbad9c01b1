package io.github.distributedsupervisor.internal.placement.decisions;

import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.support.NodeKillers;
import org.jspecify.annotations.Nullable;

/** What a node on the direct path does about a child whose row it has read. Pure functions. */
public final class DirectRules {

    /** The next step. */
    public enum Step {
        /** The child runs nowhere. */
        TAKE,
        /** Its holder answers, and knows whether it runs. */
        ASK_HOLDER,
        WISH,
        /** For the end of a lease, or for the process that it was released to. */
        WAIT,
        /** It is up to the coordinator. */
        LEAVE
    }

    private DirectRules() {}

    /** Whether the direct path can deal with this living child at all. */
    public static boolean concerns(ChildRecord row) {
        NodePin pin = row.spec().pin();
        return !row.unreadable()
                && row.phase() != Phase.QUARANTINED
                && row.phase() != Phase.STOPPING
                && !row.spec().notes().suspended()
                && (pin == null || !pin.required())
                && (row.host() == null || LeasePromise.leaseOf(row) != null);
    }

    /**
     * The step for a child that has a host.
     *
     * @param mayWish whether a caller waits for an entity
     * @param holderWarmsUp whether the application of the holder is not ready, while that of this node is
     */
    public static Step forHeld(ChildRecord row, LeaseHolder holder, boolean mayWish, boolean holderWarmsUp) {
        return switch (holder.state()) {
            case THIS_NODE -> Step.TAKE;
            case REACHABLE -> mayWish && holderWarmsUp ? Step.WISH : Step.ASK_HOLDER;
            case OUT_OF_REACH -> mayWish ? Step.WISH : Step.WAIT;
            case UNCERTAIN -> Step.WAIT;
            case ENDED -> row.underSuspicion() && isSuspect(row) ? Step.LEAVE : Step.TAKE;
        };
    }

    /** How long a child had run that may have killed its holder; null if that is not to be counted, or has been. */
    public static @Nullable Long ranMillis(ChildRecord row, LeaseHolder holder) {
        return holder.diedAt() == 0 || row.underSuspicion() ? null : PoisonCheck.ranMillis(row, holder.diedAt());
    }

    /** Whether only a look at all suspects can tell when the child may start. */
    public static boolean isSuspect(ChildRecord record) {
        return NodeKillers.isSuspect(record.history().suspicion().deaths());
    }
}
