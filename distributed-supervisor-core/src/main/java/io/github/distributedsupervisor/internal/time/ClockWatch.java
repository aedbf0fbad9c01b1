package io.github.distributedsupervisor.internal.time;

import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Compares the time of the cluster with the clocks of this node and of the database. That time follows the monotonic clock,
 * which stands still while a machine is suspended, so it can fall behind both. Runs on a thread of its own, which may block.
 */
public final class ClockWatch {

    private static final Logger LOG = LogText.logger(ClockWatch.class);

    private static final ClockLeads NONE = new ClockLeads(0, 0);

    /** Unless the node's own clock is ahead, the clock of the database can only cause a warning, and is read rarely. */
    private static final int SWEEPS_BETWEEN_READS = 30;

    private final ClusterTime time;
    private final Supplier<Optional<Instant>> database;
    private final Runnable tellOthers;

    private long sweeps;
    private ClockLeads reported = NONE;

    public ClockWatch(ClusterTime time, Supplier<Optional<Instant>> database, Runnable tellOthers) {
        this.time = time;
        this.database = database;
        this.tellOthers = tellOthers;
    }

    public void start(Timer thread, long sweepMillis) {
        thread.repeat(sweepMillis, sweepMillis, () -> {
            try {
                compare();
            } catch (RuntimeException e) {
                LOG.debug("could not read the clock of the database", e);
            }
        });
    }

    private void compare() {
        long before = time.epochMillis();
        long nodeLead = time.clock().epochMillis() - before;
        if (++sweeps % SWEEPS_BETWEEN_READS != 0 && nodeLead <= ClockLeads.NOTABLE_MILLIS) {
            return;
        }
        Optional<Instant> read = database.get();
        if (read.isEmpty() || time.epochMillis() - before > ClockLeads.NOTABLE_MILLIS / 2) {
            return; // a slow answer would look like a clock that is ahead
        }
        ClockLeads leads = new ClockLeads(nodeLead, read.get().toEpochMilli() - before);
        long late = leads.lateMillis();
        if (late > 0) {
            time.advanceTo(before + late);
            LOG.info(
                    "the time of the cluster is set forward by {}, because the clocks of this node and of the database are both ahead of it, as after a suspension",
                    rounded(late));
            tellOthers.run();
        }
        report(leads.after(late));
    }

    private void report(ClockLeads leads) {
        if (!leads.differsFrom(reported)) {
            return;
        }
        reported = leads;
        if (leads.differsFrom(NONE)) {
            LOG.warn(
                    "compared with the time of the cluster, the clock of this node {}, and that of the database {}."
                            + " The cluster keeps its time. Correct the clock that is wrong; if both are right, stop all nodes and start them again",
                    describe(leads.node()),
                    describe(leads.database()));
        }
    }

    private static String describe(long lead) {
        if (Math.abs(lead) <= ClockLeads.NOTABLE_MILLIS) {
            return "agrees";
        }
        return "is " + rounded(Math.abs(lead)) + (lead > 0 ? " ahead" : " behind");
    }

    private static Duration rounded(long millis) {
        return millis < 600_000
                ? Duration.ofSeconds(Math.round(millis / 1_000.0))
                : Duration.ofMinutes(Math.round(millis / 60_000.0));
    }
}
