package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.internal.records.Group;
import org.jspecify.annotations.Nullable;

/** Measures for how long a standby has seen the row stand still. For one thread. */
public final class StandbyWatch {

    private @Nullable Group last;
    private long sinceMillis;
    private @Nullable Group acceptedAt;
    private boolean accepts;
    private boolean sawBeat;

    /**
     * Called after each read.
     *
     * @return for how long the term and the beat have been the same
     */
    public long see(Group row, long nowMillis) {
        if (last == null || !isSame(last, row)) {
            sinceMillis = nowMillis;
        }
        sawBeat |= last != null && last.isSameChange(row) && last.beat() != row.beat();
        last = row;
        if (accepts) {
            accepts = false;
            acceptedAt = row;
        }
        return nowMillis - sinceMillis;
    }

    /** Whether a listed node has been alive while this one was watching. */
    public boolean sawBeat() {
        return sawBeat;
    }

    private static boolean isSame(Group one, Group other) {
        return one.isSameChange(other) && one.beat() == other.beat();
    }

    /** Called after a failed read. The listed nodes may not have reached the database either, and need time to beat. */
    public void interrupt() {
        last = null;
    }

    /** An operator says that the listed nodes have ended. This counts only until one of them beats again. */
    public void acceptLosses() {
        accepts = true;
    }

    public boolean areLossesAccepted(Group row) {
        return acceptedAt != null && isSame(acceptedAt, row);
    }
}
