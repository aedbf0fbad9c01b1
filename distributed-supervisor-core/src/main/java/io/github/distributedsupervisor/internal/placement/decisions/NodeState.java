package io.github.distributedsupervisor.internal.placement.decisions;

/** The state of a node, as it announces it. Sent by ordinal: add new values only at the end. */
public enum NodeState {
    /** The node does not take part yet, or no longer. It has no children. */
    ABSENT,
    /** The node accepts children and coordinates. */
    READY,
    /** The node is shutting down and gives up its partitions. Its children still run on it. */
    DRAINING,
    /**
     * The node is shutting down and no longer waits for partitions. Its children move to any node that can run them.
     */
    EVICTING,
    /**
     * The control thread of the node hangs, it cannot use the database, or its merge is slow. This state stops
     * no child, but no child can move to or from the node, and it does not coordinate.
     */
    HANGING,
    /**
     * An operator has drained the node, or its application is stopped. It has no children and accepts none, but counts for the
     * quorum of the others.
     */
    RESTING
}
