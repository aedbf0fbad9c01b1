package io.github.distributedsupervisor.internal.cluster.database;

import java.time.Duration;

/**
 * The times of a short lease.
 *
 * @param lengthMillis how long a renewal lasts
 * @param stopMillis after this time without a renewal, a process stops the children that the lease holds
 */
public record ShortLeaseTimes(long lengthMillis, long stopMillis) {

    /** A shorter lease would not outlast an ordinary pause of a JVM. */
    private static final long USUAL_MILLIS = 1_200;

    /** It is no longer than the lease of the node, because a node of 0.7.0 waits only for that. */
    public static ShortLeaseTimes of(Duration ofNode) {
        long node = ofNode.toMillis();
        return new ShortLeaseTimes(Math.min(node, Math.max(USUAL_MILLIS, node * 2 / 5)), 3 * node);
    }

    public long periodMillis() {
        return Math.max(1, lengthMillis * 5 / 24);
    }

    /** The period while wishes come and go. */
    long eagerMillis() {
        return Math.max(1, periodMillis() / 5);
    }

    /** How long its row must stand still before it is deleted. The margin is for clocks that differ in speed. */
    public long endMillis() {
        return lengthMillis * 7 / 6;
    }

    /** How long a ping may take. */
    long silentMillis() {
        return 2 * periodMillis();
    }
}
