package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Compares the clock of a starting node with that of its database. Blocks. */
public final class StoreClock {

    private static final Logger LOG = LogText.logger(StoreClock.class);
    private static final long NOTABLE_MILLIS = 2_000;
    private static final int ATTEMPTS = 5;

    private StoreClock() {}

    /** What must be added to the node's clock. That is 0 if the store has none, or if both may show the same time. */
    public static long correctionMillis(Supplier<Optional<Instant>> store, Time own, String node) {
        for (int attempt = 1; ; attempt++) {
            try {
                return compare(store, own, node);
            } catch (RuntimeException e) {
                if (attempt == ATTEMPTS) {
                    throw new SupervisorException(
                            "node '" + node + "' does not start, because it cannot read the time from its database: "
                                    + e.getMessage() + ". Start it again when the database answers",
                            e);
                }
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
    }

    private static long compare(Supplier<Optional<Instant>> store, Time own, String node) {
        long before = own.epochMillis();
        Optional<Instant> read = store.get();
        long after = own.epochMillis();
        long theirs = read.map(Instant::toEpochMilli).orElse(before);
        // the store has read its clock at some moment between the two
        long correction = theirs < before ? theirs - before : Math.max(0, theirs - after);
        if (Math.abs(correction) > NOTABLE_MILLIS) {
            LOG.warn(
                    "the clock of node '{}' is {} {} that of the database. The node uses the time of the database, or that of the nodes that already run children. Correct the clock that is wrong",
                    node,
                    Duration.ofSeconds(Math.round(Math.abs(correction) / 1_000.0)),
                    correction < 0 ? "ahead of" : "behind");
        }
        return correction;
    }
}
