package io.github.distributedsupervisor.internal.records;

/** The phases in the life of a child. Stored by ordinal: add new values only at the end. */
public enum Phase {
    /** Claimed by its host, which runs {@code onStart} now or soon. */
    STARTING,
    /** The child handles messages. */
    RUNNING,
    /** The child has crashed, and its host restarts it. */
    RESTARTING,
    /** It is being stopped permanently. If its node was lost, it is removed when that node can no longer run it. */
    STOPPING,
    /**
     * Handed off by its host, with its state. The target claims it. If there is no target, the coordinator chooses the
     * node that claims it.
     */
    RELEASED,
    /** A tombstone. The child was terminated, has ended, or failed at its first start. */
    REMOVED,
    /** In quarantine. The child does not run until it is released. */
    QUARANTINED,
    /** Asleep. Its state is kept, and the next message starts it. */
    PASSIVE,
    /** A placeholder for a record that cannot be read. */
    UNREADABLE
}
