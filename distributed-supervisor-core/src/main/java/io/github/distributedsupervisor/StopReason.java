package io.github.distributedsupervisor;

/** Why an instance of a child was stopped. */
public enum StopReason {
    /** {@link DistributedSupervisor#terminateChild} or {@link ChildContext#terminate} was called. The name is free afterwards. */
    TERMINATED,
    /** The child moves to another node, or is restarted by an operator or an update. Its state has been captured. */
    HANDOFF,
    /** This node shuts down, and no other node can run the child now. */
    NODE_STOPPING,
    /** The child called {@link ChildContext#stop()}. */
    NORMAL,
    /** The child threw an unchecked exception or called {@link ChildContext#stopAbnormally}, or its turn was rolled back. */
    CRASHED,
    /**
     * The child was idle for the time given by {@link ChildSpec#passivateAfter(java.time.Duration)}; the next message
     * starts it again. Or its declaration was removed. In both cases its state is kept.
     */
    PASSIVATED,
    /** Another instance of the child has replaced this one. */
    SUPERSEDED,
    /**
     * This node could not reach the other nodes for too long, or lost its quorum. Another node may run the child now.
     */
    FENCED
}
