package io.github.distributedsupervisor;

import io.github.distributedsupervisor.internal.support.RestartDefaults;
import java.time.Duration;
import java.util.Objects;

/**
 * Limits how often a child may be restarted within a period. A child that needs more restarts is quarantined; other
 * children are not affected. Restarts on all nodes count, after crashes and failed starts, and for a permanent child
 * also after a normal stop. Moves and restarts after the death of a node do not count.
 *
 * @param maxRestarts how many restarts are allowed within the period, 0 to {@value #MOST}
 * @param within the period, at least a millisecond
 */
public record RestartIntensity(int maxRestarts, Duration within) {

    /** The highest possible limit. It exists because the time of each restart is stored. */
    public static final int MOST = 1_000;

    /**
     * Ten restarts in ten minutes. If the application sets no limit, these values quarantine no child. The
     * restarts of a worker go on, and an entity sleeps and waits for its next message.
     *
     * <p>A limit that the application sets always quarantines, also if it has these values. With the default {@link
     * RestartBackOff}, a child that always fails at once then restarts for more than eight minutes. A child whose start takes
     * several seconds until it fails never restarts that often.
     */
    public static final RestartIntensity DEFAULT =
            new RestartIntensity(RestartDefaults.MAX_RESTARTS, Duration.ofMinutes(RestartDefaults.WITHIN_MINUTES));

    /** Checks the range. */
    public RestartIntensity {
        Objects.requireNonNull(within, "within");
        if (maxRestarts < 0 || maxRestarts > MOST) {
            throw new IllegalArgumentException("maxRestarts must be 0 to " + MOST + ", but is " + maxRestarts);
        }
        if (within.compareTo(Duration.ofMillis(1)) < 0 || within.compareTo(Duration.ofDays(365)) > 0) {
            throw new IllegalArgumentException("within must be a millisecond to a year, but is " + within);
        }
    }
}
