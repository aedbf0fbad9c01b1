package io.github.distributedsupervisor.boot.features;

/** What a test calls. */
enum Where {
    /** A singleton in the same application without a supervisor. */
    PLAIN_BEAN,
    /** A child on the node of the caller. */
    LOCAL_CHILD,
    /** A child on another node. */
    REMOTE_CHILD
}
