package io.github.distributedsupervisor.boot.internal.pool;

import io.github.distributedsupervisor.boot.internal.store.DriverSession;
import io.github.distributedsupervisor.boot.internal.store.Sessions.Listing;
import java.util.List;

/** Decides whether one thread waits for an answer that never comes. Counts checks, so a pause proves nothing. */
final class Silence {

    private static final int CHECKS_UNTIL_SUSPECT = 3;
    private static final int CHECKS_UNTIL_HANGING = 10;

    private int unanswered;

    /** Notes a check at which the thread was outside the driver. */
    void answered() {
        unanswered = 0;
    }

    /**
     * Notes a check at which the thread was in the driver. If its session is unknown, any statement that has outlasted
     * the supposed failover may be its own. A busy session does not reset the count, because ids are reused.
     */
    void waits(List<DriverSession> sessions, Listing server, long secondsSinceLoss) {
        boolean known = !sessions.isEmpty() && sessions.stream().allMatch(server::covers);
        boolean works = known ? sessions.stream().anyMatch(server::worksFor) : server.hasStatementOf(secondsSinceLoss);
        unanswered = Math.max(0, unanswered + (works ? -1 : 1));
    }

    boolean isSuspect() {
        return unanswered >= CHECKS_UNTIL_SUSPECT;
    }

    boolean hangs() {
        return unanswered >= CHECKS_UNTIL_HANGING;
    }
}
