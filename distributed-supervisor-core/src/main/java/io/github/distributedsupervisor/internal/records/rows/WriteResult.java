package io.github.distributedsupervisor.internal.records.rows;

/** What has become of one row that was to be saved . */
public enum WriteResult {
    /** The database has confirmed the change. */
    SAVED,
    /** The database has a later change of this child, which stays. */
    SUPERSEDED,
    /** The change may be there or not, and may still be lost. */
    UNKNOWN
}
