package io.github.distributedsupervisor.internal.turn.hosting;

/** When a save of a child counts as done. */
public enum Confirmation {
    /** Nobody waits for it. */
    NONE,
    /** The cluster has it. Unless the child follows its row, the store gets only a moment to save it, and otherwise does so later. */
    CLUSTER
}
