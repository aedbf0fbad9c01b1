package io.github.distributedsupervisor.internal.simulation;

/** Who decides which nodes of a simulated cluster run children. */
enum Mode {
    /** A majority of the nodes. */
    MAJORITY,
    /** The database, whose rows also own the children. */
    ROWS
}
