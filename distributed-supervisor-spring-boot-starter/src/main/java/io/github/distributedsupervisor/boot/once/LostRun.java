package io.github.distributedsupervisor.boot.once;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Counts the nodes that were lost while one run of a job was due, because that run may have killed them.
 *
 * @param failedOverAt the last failover that was counted, in epoch millis
 */
record LostRun(Instant due, int losses, long failedOverAt) {

    static final LostRun NONE = new LostRun(Instant.EPOCH, 0, 0);

    /** One or two are usual in a deployment that kills its processes. */
    private static final int MOST_LOSSES = 3;

    /** Release 0.5.0 reads a line with this mark as the first run of an unknown schedule, and drops it. */
    private static final String MARK = " PT0S ~lost ";

    /** Returns what is known before an attempt of a run, on a node that has had the job since this failover. */
    LostRun before(Instant run, long failover) {
        if (failover == failedOverAt || run.toEpochMilli() >= failover) {
            return this;
        }
        return new LostRun(run, run.equals(due) ? losses + 1 : 1, failover);
    }

    boolean givesUp(Instant run) {
        return run.equals(due) && losses >= MOST_LOSSES;
    }

    String toLine() {
        return due + MARK + losses + " " + failedOverAt;
    }

    /** Returns null for another kind of line. */
    static @Nullable LostRun of(String line) {
        if (!line.contains(MARK)) {
            return null;
        }
        String[] words = line.split(" ", -1);
        return new LostRun(Instant.parse(words[0]), Integer.parseInt(words[3]), Long.parseLong(words[4]));
    }
}
