package io.github.distributedsupervisor.boot.internal.jdbc.messages;

/**
 * Tells when the table has outgrown the plans that PostgreSQL keeps for prepared statements. A queue is often almost empty when it is
 * analyzed, and each plan then reads the whole table. The server keeps these plans beside a backlog, until it analyzes the table again.
 * Any thread.
 */
final class TableGrowth {

    private static final int FACTOR = 4;

    /** Any plan will do for a smaller table. */
    private static final long SMALL_BYTES = 8 * 8_192;

    /** The smallest size since the plans were last outdated. */
    private long leastBytes = Long.MAX_VALUE;

    synchronized boolean outdatesPlans(long bytes) {
        boolean hasGrown = bytes > SMALL_BYTES && bytes / FACTOR > leastBytes;
        leastBytes = hasGrown ? bytes : Math.min(leastBytes, bytes);
        return hasGrown;
    }
}
