package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.records.Group;

/** Knows when any listed node has last reached the database. This tells an outage of one node from that of all. Any thread. */
final class LastBeat {

    /** An older beat is of no interest. */
    private static final int LEASES = 4;

    /** Begins with the newest beat that this node knows of. */
    private final Lease recent;

    LastBeat(Lease ofNode) {
        this.recent = ofNode.another(ofNode.length().multipliedBy(LEASES));
    }

    /** Notes a successful beat that was sent at most this long before a moment. */
    void beaten(Lease.Moment moment, long earlierMillis) {
        if (earlierMillis < recent.length().toMillis()) {
            recent.renew(moment.minusMillis(earlierMillis));
        }
    }

    /** Its age is rounded up, so that nodes which tell it to each other do not make it younger. */
    long silenceMillis() {
        long left = recent.leftMillis();
        return left == 0 ? Group.FOREVER : recent.length().toMillis() - left + 1;
    }
}
