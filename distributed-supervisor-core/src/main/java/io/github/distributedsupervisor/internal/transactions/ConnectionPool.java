package io.github.distributedsupervisor.internal.transactions;

import java.util.function.IntSupplier;

/**
 * The connection pool of the application.
 *
 * @param inUse counts the borrowed connections, on any thread and without blocking
 */
public record ConnectionPool(int size, IntSupplier inUse) {

    /** For a pool that tells nothing. It has HikariCP's default size, and counts as half used. */
    public static final ConnectionPool UNKNOWN = new ConnectionPool(10, () -> 5);

    boolean isKnown() {
        return !equals(UNKNOWN);
    }

    /** Whether at most a quarter of the pool is borrowed. */
    boolean isIdle() {
        return inUse.getAsInt() <= size / 4;
    }

    /** Whether a quarter of the pool would stay free if one more connection were borrowed. */
    boolean hasRoom() {
        return inUse.getAsInt() < Math.max(1, size * 3L / 4);
    }
}
