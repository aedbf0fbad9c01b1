package io.github.distributedsupervisor.boot.once;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.distributedsupervisor.internal.support.BackOff;
import io.github.distributedsupervisor.internal.support.NodeKillers;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Counts the nodes that were lost while one run of a job was due, because that run may have killed them. It may as
 * well be harmless, so it is only delayed, and never given up.
 *
 * @param failedOverAt the last failover that was counted, in epoch millis
 */
record LostRun(Instant due, int losses, long failedOverAt) {

    static final LostRun NONE = new LostRun(Instant.EPOCH, 0, 0);

    /** The takeover of a run that has begun takes longer, so a fast failover between two runs saves nothing. */
    private static final long TAKEOVER_MILLIS = 3_000;

    private static final BackOff DELAYS = BackOff.doubling(Duration.ofMinutes(5), Duration.ofMinutes(40));

    /** Release 0.5.0 reads a line with this mark as the first run of an unknown schedule, and drops it. */
    private static final String MARK = " PT0S ~lost ";

    /**
     * Returns what is known before an attempt of a run, on a node that has had the job since this failover. A loss during
     * the delay does not count, so a job that kills nodes cannot keep another one waiting.
     */
    LostRun before(String job, Instant run, long failover) {
        if (failover == failedOverAt || failover < notBefore(job, run).toEpochMilli() + TAKEOVER_MILLIS) {
            return this;
        }
        return new LostRun(run, NodeKillers.count(losses, run.equals(due)), failover);
    }

    /** The delay is up to twice as long, depending on the name, so that jobs which were lost together run apart. */
    Instant notBefore(String job, Instant run) {
        if (!run.equals(due) || !NodeKillers.isHeldBack(losses)) {
            return run;
        }
        long millis = DELAYS.millis(losses - NodeKillers.LIMIT);
        long spread = UUID.nameUUIDFromBytes((job + losses).getBytes(UTF_8)).getLeastSignificantBits();
        return Instant.ofEpochMilli(failedOverAt + millis + Math.floorMod(spread, millis));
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
