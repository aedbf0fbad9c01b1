package io.github.distributedsupervisor;

/** What a child is doing, as its record in the cluster says. */
public enum ChildStatus {
    // sent between nodes by ordinal: add new values only at the end

    /** Its node runs {@link Child#onStart}; messages wait. */
    STARTING,
    /** It handles messages. */
    RUNNING,
    /** It crashed and will be restarted on its node, possibly after a delay; messages wait. */
    RESTARTING,
    /** It is being terminated. */
    STOPPING,
    /** It was stopped on one node and is about to start on another; messages wait. */
    MOVING,
    /** Its node died, and another node is about to start it; messages wait. */
    FAILING_OVER,
    /**
     * It waits for its required node, or for a node that can run its type; messages wait. Or it was stopped because no
     * node declares it any more; messages are refused.
     */
    WAITING,
    /**
     * It does not run, and messages are refused. The reason is one of these: it needed more restarts than its {@link
     * RestartIntensity} allows, two nodes died while they ran it, or it twice caused a fatal error such as {@link
     * OutOfMemoryError}.
     */
    QUARANTINED,
    /** It was idle and was stopped. Its state is kept, and the next message starts it again. */
    PASSIVE,
    /**
     * Its record cannot be read: the record is damaged, was written by a later version of this library, or was
     * overwritten by another application. Or the database answers, but does not return this one row, which may be
     * intact. The child does not start and its name stays taken; the record is not changed.
     * {@link ChildInfo#failures} gives the reason, and the type is {@code unknown}.
     */
    UNREADABLE
}
