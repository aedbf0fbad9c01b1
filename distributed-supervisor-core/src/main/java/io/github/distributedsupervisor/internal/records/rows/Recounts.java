package io.github.distributedsupervisor.internal.records.rows;

/**
 * Decides when rows are counted again. Counting reads them all, so it rests until enough has changed: on average, it reads 100
 * rows for each change, and 100 for each second in which a change has not been counted. Any thread.
 */
final class Recounts {

    /** So many rows are counted after each change. */
    private static final long FEW = 1_000;

    private static final long ROWS_FOR_A_CHANGE = 100;
    private static final long MILLIS_FOR_A_ROW = 10;

    /** An administrator and a restore change rows without telling. */
    private static final long LEAST_IDLE_MILLIS = 60_000;

    private static final long IDLE_MILLIS_FOR_A_ROW = 50;

    private final long quietMillis;

    private long uncounted;

    /** The changes since the last quiet time. When many have ended, the number must become exact, however few are uncounted. */
    private long inBurst;

    private long changedMillis;
    private long countedMillis;

    Recounts(long quietMillis) {
        this.quietMillis = quietMillis;
    }

    synchronized void changed(long changes, long now) {
        inBurst = changes + (now - changedMillis < quietMillis ? inBurst : 0);
        uncounted += changes;
        changedMillis = now;
    }

    /** Whether a count is due, after one that has found so many rows. */
    synchronized boolean isDue(long rows, long now) {
        long rested = now - countedMillis;
        if (uncounted == 0) {
            return rested >= LEAST_IDLE_MILLIS + rows * IDLE_MILLIS_FOR_A_ROW;
        }
        long changes = now - changedMillis < quietMillis ? uncounted : Math.max(uncounted, inBurst);
        return FEW + changes * ROWS_FOR_A_CHANGE + rested / MILLIS_FOR_A_ROW >= rows;
    }

    synchronized void begins(long now) {
        uncounted = 0;
        countedMillis = now;
    }
}
