package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.internal.support.Settings;
import java.time.Duration;

/** How long a caller must wait to outlast a failover in the database set-up. */
public final class FailoverTime {

    /** For the change of the list of nodes, and the start of the child. */
    private static final Duration START = Duration.ofSeconds(4);

    private static final int LEASES = 3;

    private FailoverTime() {}

    /** The lowest outage tolerance. With less, a standby could replace nodes that are healthy. */
    public static Duration shortestTolerance(Duration lease) {
        return lease.multipliedBy(LEASES);
    }

    /** Whether a tolerance is below the {@linkplain #shortestTolerance lowest}. Both values may be very large. */
    public static boolean isTooShort(long toleranceMillis, Duration lease) {
        return Duration.ofMillis(toleranceMillis / LEASES).compareTo(lease) < 0;
    }

    /**
     * The slowest case is a silent machine: the others notice it after the heartbeat timeout, and then wait for its lease. An entity
     * moves much sooner, but a call that was under way waits for that long, and so does a client.
     */
    public static Duration callTimeout(Duration heartbeatTimeout, Duration lease) {
        return capped(
                capped(heartbeatTimeout).plus(capped(lease).multipliedBy(2)).plus(START));
    }

    private static Duration capped(Duration duration) {
        return duration.compareTo(Settings.LONGEST) > 0 ? Settings.LONGEST : duration;
    }
}
