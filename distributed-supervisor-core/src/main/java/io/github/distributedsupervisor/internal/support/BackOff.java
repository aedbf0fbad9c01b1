package io.github.distributedsupervisor.internal.support;

import java.time.Duration;

/** The pauses between the attempts of something that keeps failing. Each is longer than the last, up to a limit. */
public record BackOff(long firstMillis, double multiplier, long longestMillis) {

    public static BackOff doubling(long firstMillis, long longestMillis) {
        return new BackOff(firstMillis, 2, longestMillis);
    }

    public static BackOff doubling(Duration first, Duration longest) {
        return doubling(first.toMillis(), longest.toMillis());
    }

    /** Returns the pause that follows so many earlier ones. */
    public long millis(int earlierPauses) {
        return millis(earlierPauses, 0);
    }

    /**
     * Returns a shortened pause, so that those who have failed together do not return together.
     *
     * @param jitter the share that is left out, from 0 to 1
     */
    public long millis(int earlierPauses, double jitter) {
        double grown = firstMillis * Math.pow(multiplier, earlierPauses);
        return Math.round(Math.min(grown, (double) longestMillis) * (1 - jitter));
    }

    /** Returns the pause that follows this one, or the first one for 0. */
    public long after(long pauseMillis) {
        return pauseMillis == 0 ? firstMillis : Math.min(longestMillis, Math.round(pauseMillis * multiplier));
    }
}
