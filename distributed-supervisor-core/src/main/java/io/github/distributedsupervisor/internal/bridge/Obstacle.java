package io.github.distributedsupervisor.internal.bridge;

/** What has kept a transaction from its commit, and may do so again in each attempt of the same work. */
public enum Obstacle {
    /** An exception of the application, or a cause that certainly lies outside the work. */
    NONE,
    /** A conflict or a lost connection, which seldom comes twice. */
    SETBACK,
    /** A statement, or its wait for a lock, has run out of time. Another transaction may have held it up. */
    TIMEOUT,
    /** The work has needed more time, space or memory than its transaction may have. */
    LIMIT;

    /** Whether an immediate retry would only burden the database in the same way. */
    public boolean isCostly() {
        return this == TIMEOUT || this == LIMIT;
    }
}
