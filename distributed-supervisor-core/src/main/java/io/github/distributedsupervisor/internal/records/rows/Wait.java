package io.github.distributedsupervisor.internal.records.rows;

/** How long a caller waits for a save. The record is saved in each case, if need be later. */
public enum Wait {
    /** The result is {@link WriteResult#UNKNOWN} at once. */
    NOT_AT_ALL,
    /** A moment at most, and not during an outage. */
    BRIEFLY,
    /** Through all outages, until the row is saved or superseded. */
    UNTIL_DECIDED
}
