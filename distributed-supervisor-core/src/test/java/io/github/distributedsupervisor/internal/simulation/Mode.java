package io.github.distributedsupervisor.internal.simulation;

/** Who decides which nodes of a simulated cluster run children. */
enum Mode {
    /** The default: nobody. Each side of a split runs all children. */
    NO_QUORUM,
    MAJORITY,
    /** The database, whose rows also own the children. */
    ROWS
}
