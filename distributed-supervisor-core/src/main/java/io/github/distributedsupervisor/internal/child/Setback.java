package io.github.distributedsupervisor.internal.child;

/**
 * What has kept a turn of a transactional child from its commit, through no fault of the child.
 *
 * @param why continues a sentence that begins with the child
 */
record Setback(String why, Effect effect) {

    /** What the turn may have left behind. */
    enum Effect {
        NONE,
        /** Its method has no transaction, so it may have acted on another system. */
        OUTSIDE,
        /** The outcome of its commit is unknown. */
        UNKNOWN
    }
}
