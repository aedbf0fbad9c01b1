package io.github.distributedsupervisor.internal.support;

import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.RestartBackOff;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a supervisor. The builder has checked them.
 *
 * @param lockDirectory null for the default
 * @param restartIntensity null if the application has set none, which differs from setting the default values
 * @param restartBackOff the same
 * @param failoverSlice how many records a node reads or claims at a time after the loss of another node
 * @param directNodes up to this number of members, each node asks all others for its lease
 */
public record Settings(
        Duration callTimeout,
        Duration startTimeout,
        Duration handoffTimeout,
        Duration drainTimeout,
        Duration sweepInterval,
        Duration stableAfter,
        int maxConcurrentMoves,
        Duration minResidency,
        int mailboxCapacity,
        int maxInFlight,
        long messageMemory,
        SizeLimits sizeLimits,
        int childThreads,
        boolean virtualThreads,
        int backupCount,
        @Nullable RestartIntensity restartIntensity,
        @Nullable RestartBackOff restartBackOff,
        Set<String> nodes,
        PlacementStrategy placement,
        Quorum quorum,
        @Nullable Path lockDirectory,
        Duration lease,
        int historySize,
        int failoverSlice,
        int directNodes,
        boolean eventsSuppressed,
        int maxStreams) {

    public Settings {
        nodes = Set.copyOf(nodes);
    }

    /** The longest duration that {@link #positive} accepts. */
    public static final Duration LONGEST = Duration.ofDays(365);

    /** Checks a duration: more than zero and at most a year. */
    public static Duration positive(String what, Duration value) {
        if (value.isZero() || value.isNegative() || value.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(what + " must be positive and at most a year, but is " + value);
        }
        return value;
    }

    /** Checks that a number is positive. */
    public static int positive(String what, int value) {
        if (value <= 0) {
            throw new IllegalArgumentException(what + " must be positive, but is " + value);
        }
        return value;
    }
}
