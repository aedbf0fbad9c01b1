package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.time.Duration;

/**
 * The time that a drain has.
 *
 * @param deadlineMillis when it ends
 * @param forMethods whether the running method of a child without a shutdown of its own may use it
 */
public record DrainTime(long deadlineMillis, boolean forMethods) {

    /** After its interruption, a child needs a moment to stop and to save its state. */
    private static final long LAST_MILLIS = 1_000;

    /** The limit for a stop that begins now. It is never shorter than that of the spec. */
    Shutdown limitOf(StoredSpec spec, long nowMillis) {
        long left = deadlineMillis - LAST_MILLIS - nowMillis;
        boolean longer = forMethods
                && !spec.hasOwnShutdown()
                && left > spec.shutdown().timeout().toMillis();
        return longer ? Shutdown.timeout(Duration.ofMillis(left)) : spec.shutdown();
    }
}
