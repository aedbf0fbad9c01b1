package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.time.Duration;

/**
 * The time that a drain has.
 *
 * @param deadlineMillis when it ends
 */
public record DrainTime(long deadlineMillis) {

    /** After its interruption, a child needs a moment to stop and to save its state. */
    private static final long LAST_MILLIS = 1_000;

    /** The limit for a stop that begins now. It is never shorter than that of the spec. */
    Shutdown limitOf(StoredSpec spec, long nowMillis) {
        long left = deadlineMillis - LAST_MILLIS - nowMillis;
        boolean longer =
                !spec.hasOwnShutdown() && left > spec.shutdown().timeout().toMillis();
        return longer ? Shutdown.timeout(Duration.ofMillis(left)) : spec.shutdown();
    }
}
