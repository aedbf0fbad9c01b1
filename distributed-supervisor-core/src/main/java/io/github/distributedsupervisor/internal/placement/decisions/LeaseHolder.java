package io.github.distributedsupervisor.internal.placement.decisions;

import org.jspecify.annotations.Nullable;

/**
 * What a node knows about the process that has a short lease.
 *
 * @param member its Hazelcast member; null unless it can be reached
 * @param diedAt when its last renewal was seen, in epoch millis; 0 unless the process has been silent since that lease has ended
 */
public record LeaseHolder(State state, @Nullable String member, long diedAt) {

    /** Whether the lease lasts, and how its process can be asked. */
    public enum State {
        THIS_NODE,
        REACHABLE,
        /** It renews its lease, but only the database reaches it. */
        OUT_OF_REACH,
        /** It may have died or be paused, or its lease has not been read yet. */
        UNCERTAIN,
        ENDED
    }

    public boolean lives() {
        return state != State.UNCERTAIN && state != State.ENDED;
    }

    public static LeaseHolder that(State state) {
        return new LeaseHolder(state, null, 0);
    }
}
