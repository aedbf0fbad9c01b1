package io.github.distributedsupervisor.internal.bridge;

/** What has become of a transaction, or of the changes of a turn. */
public enum CommitOutcome {
    COMMITTED,
    ROLLED_BACK,
    UNKNOWN
}
