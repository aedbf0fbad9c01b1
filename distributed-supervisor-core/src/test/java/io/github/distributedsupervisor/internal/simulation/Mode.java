package io.github.distributedsupervisor.internal.simulation;

/** Who decides which nodes of a simulated cluster run children. */
enum Mode {
    /** The default: nobody. Each side of a split runs all children. */
    NO_QUORUM,
    MAJORITY,
    DATABASE,
    /** The database, whose rows also own the children. Some of these clusters begin without, and are updated. */
    ROWS;

    boolean hasDatabase() {
        return this == DATABASE || this == ROWS;
    }
}
