package io.github.distributedsupervisor.internal.host;

import java.util.OptionalLong;

/**
 * Decides whether another node is likely to serve a call that this one could not begin. Only then does the call return to its
 * sender. Either mistake costs time or a failure, but never safety, because the call has executed nothing. Pure functions.
 *
 * @param hasType whether another node that accepts children may run this child
 * @param silenceMillis the age of the newest heartbeat in the database that this node knows of, from any node
 */
public record OtherHost(boolean hasType, long silenceMillis, long leaseMillis) {

    public static final OtherHost NONE = new OtherHost(false, 0, 0);

    /** A node that is alone without the database gives up its children within about two leases. After this many, it is not alone. */
    private static final int LEASES_TO_MOVE = 3;

    /** Each node beats four times in a lease, so a lease of silence means that the database is down for all. */
    boolean exists() {
        return hasType && silenceMillis < leaseMillis;
    }

    /**
     * Whether it may soon get a child that is not leaving yet.
     *
     * @param outageMillis for how long this node has lacked the database; empty if it has it, as with an exhausted pool
     */
    boolean mayTakeOver(OptionalLong outageMillis) {
        return exists() && outageMillis.isPresent() && outageMillis.getAsLong() < LEASES_TO_MOVE * leaseMillis;
    }
}
