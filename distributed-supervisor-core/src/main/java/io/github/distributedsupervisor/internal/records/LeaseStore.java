package io.github.distributedsupervisor.internal.records;

import java.util.List;

/**
 * Reads and writes the short leases of one supervisor. One thread calls it. Each statement commits by itself, so that a paused
 * process holds no lock. It has a time limit, and waits neither for the application's pool nor for another statement of the library.
 *
 * <p>An exception means that the outcome is unknown. A call that finds its connection broken must throw, and leave the new
 * connection to the next call, because a process must know that it has not watched the others all the time.
 */
public interface LeaseStore {

    /** All rows, including the one that was just written, and the list of active nodes. None is older than the call. */
    record Reading(List<LeaseRow> leases, Group list) {}

    /** Inserts the row of a new lease, and then reads. */
    Reading begin(LeaseRow first);

    /** Replaces the row with this id if it has a lower beat, and then reads. Inserts nothing. A crash of the database may undo it. */
    Reading renew(LeaseRow next);

    /** Deletes the row of another process if it still has this beat, and returns whether it did. */
    boolean end(LeaseRow still);

    /**
     * Rolls back the open transactions of the turns of an ended lease, where the database allows it. Their locks would hold up their
     * successors. Another thread calls this, and it uses another connection. Throws nothing.
     */
    default void rollBackTurnsOf(String id) {}

    /** Deletes a row of this process, whatever its beat. */
    void withdraw(String id);
}
