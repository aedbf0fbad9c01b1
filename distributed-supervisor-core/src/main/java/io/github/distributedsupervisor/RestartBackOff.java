package io.github.distributedsupervisor;

import io.github.distributedsupervisor.internal.support.RestartDefaults;
import java.time.Duration;
import java.util.Objects;

/**
 * Sets how long a child waits before it is restarted. The first restart is immediate, the second waits for {@code
 * initial}, and each further delay is {@code multiplier} times as long, up to {@code max}. When the child has run for
 * {@code resetAfter}, the next restart is immediate again.
 *
 * @param initial the delay before the second restart, at least a millisecond
 * @param multiplier the factor between two delays, 1 to 100
 * @param max the longest delay, not shorter than {@code initial}, at most a year
 * @param jitter the largest fraction by which a delay is randomly shortened, 0 to 1. The fraction differs for each
 *     child and restart, so that children that crashed at the same time do not restart at the same time
 * @param resetAfter how long a child must run until its delays start again from the beginning, at least a millisecond
 */
public record RestartBackOff(Duration initial, double multiplier, Duration max, double jitter, Duration resetAfter) {

    private static final double STEEPEST = 100;
    private static final Duration SHORTEST = Duration.ofMillis(1);
    private static final Duration LONGEST = Duration.ofDays(365);

    /** The default: one second, doubled up to five minutes, reset after a minute. */
    public static final RestartBackOff DEFAULT = new RestartBackOff(
            Duration.ofSeconds(RestartDefaults.INITIAL_SECONDS),
            RestartDefaults.MULTIPLIER,
            Duration.ofMinutes(RestartDefaults.MAX_MINUTES),
            RestartDefaults.JITTER,
            Duration.ofMinutes(RestartDefaults.RESET_AFTER_MINUTES));

    /** Checks the ranges. */
    public RestartBackOff {
        check("initial", initial);
        check("max", max);
        check("resetAfter", resetAfter);
        if (!(multiplier >= 1 && multiplier <= STEEPEST)) {
            throw new IllegalArgumentException("multiplier must be 1 to 100, but is " + multiplier);
        }
        if (!(jitter >= 0 && jitter <= 1)) {
            throw new IllegalArgumentException("jitter must be 0 to 1, but is " + jitter);
        }
        if (max.compareTo(initial) < 0) {
            throw new IllegalArgumentException("max must be at least initial, " + initial + ", but is " + max);
        }
    }

    private static void check(String what, Duration value) {
        Objects.requireNonNull(value, what);
        if (value.compareTo(SHORTEST) < 0 || value.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(what + " must be a millisecond to a year, but is " + value);
        }
    }
}
