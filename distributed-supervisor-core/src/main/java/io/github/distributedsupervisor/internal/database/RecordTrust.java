package io.github.distributedsupervisor.internal.database;

import java.util.HashSet;
import java.util.Set;

/**
 * Knows whether the grid was compared with the store since it last may have become outdated: by the loss of a member, a
 * merge, or a time in which other nodes ran the children. Not thread-safe.
 */
final class RecordTrust {

    private final Set<String> seen = new HashSet<>();
    private long doubts = 1;
    private long settled;

    void doubt() {
        doubts++;
    }

    /** Grows with each reason to compare again. */
    long doubts() {
        return doubts;
    }

    /** Notes the current members. Returns whether one is gone, whose backups may be outdated. */
    boolean losesMember(Set<String> members) {
        boolean lost = seen.retainAll(members);
        seen.addAll(members);
        if (lost) {
            doubt();
        }
        return lost;
    }

    /** @param atBeginning the {@link #doubts} when the comparison began */
    void compared(long atBeginning) {
        settled = atBeginning;
    }

    boolean holds() {
        return settled == doubts;
    }
}
