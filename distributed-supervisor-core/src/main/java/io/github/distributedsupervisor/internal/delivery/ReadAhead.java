package io.github.distributedsupervisor.internal.delivery;

import java.time.Duration;

/** Sizes the reads of a listener by its recent throughput, so that events begin before they expire. Not thread-safe. */
final class ReadAhead {

    /** A read brings the events for this time. A queue holds one and a half reads, and they expire after a second. */
    private static final long NANOS = 400_000_000;

    private final long max;

    /** Counts the attempts, each with a weight that fades within about {@link #NANOS}. */
    private double attempts;

    private long countedAt;

    ReadAhead(int batch, Duration interval, long now) {
        this.max = interval.isZero() ? batch : Math.min(batch, 1 + NANOS / interval.toNanos());
        this.countedAt = now;
    }

    void attemptBegins(long now) {
        attempts = recentAttempts(now) + 1;
        countedAt = now;
    }

    /** Leaves out the wait for a read. Otherwise a slow database would get ever smaller reads. */
    void readEnded(long began, long now) {
        if (began - countedAt > 0) {
            attempts = recentAttempts(began);
        }
        countedAt = now;
    }

    /** Returns how many events to read; 0 while slow methods occupy all places. */
    int size(int freePlaces, long now) {
        return (int) Math.min(max, freePlaces + (long) recentAttempts(now));
    }

    private double recentAttempts(long now) {
        return attempts * Math.exp((double) (countedAt - now) / NANOS);
    }
}
