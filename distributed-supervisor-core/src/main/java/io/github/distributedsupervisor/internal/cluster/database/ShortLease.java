package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.LeaseKeeper;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.support.LogText;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * What entities and listeners need beside the lease of their node: a recent beat of any listed node. It keeps the promise
 * of {@code ShortTolerance}. Without it they wait, and are stopped at the next look, unless a beat has come meanwhile, as it
 * does after a pause of this process.
 */
final class ShortLease {

    private static final Logger LOG = LogText.logger(ShortLease.class);

    /** Begins with the newest beat that this node knows of. */
    final Lease lease;

    /** Less than the time between two looks. */
    private final long patienceMillis;

    private @Nullable Long lostMillis;
    private boolean stopped;

    ShortLease(Lease ofNode, long lengthMillis) {
        this.lease = ofNode.another(Duration.ofMillis(Math.min(lengthMillis, Integer.MAX_VALUE)));
        this.patienceMillis = Authority.marginOf(ofNode.length()).toMillis() / 2;
    }

    /** Notes a successful beat that was sent at most this long before a moment. Any thread. */
    void beaten(Lease.Moment moment, long earlierMillis) {
        if (earlierMillis < lease.length().toMillis()) {
            lease.renew(moment.minusMillis(earlierMillis));
        }
    }

    /** The age of the newest beat. It is rounded up, so that nodes which tell it to each other do not prolong it. Any thread. */
    long silenceMillis() {
        long left = lease.leftMillis();
        return left == 0 ? Group.FOREVER : lease.length().toMillis() - left + 1;
    }

    /** Stops the children or lets them go on. Called in each round of the node's lease, on its thread. */
    void look(LeaseKeeper.Children children) {
        long now = lease.time().millis();
        if (lease.holds()) {
            lostMillis = null;
            stopped = false;
            if (lease.lapsed()) {
                lease.clearLapse();
                children.letShortRun();
            }
        } else if (lease.isLost() && !stopped) {
            lostMillis = Objects.requireNonNullElse(lostMillis, now);
            stopped = now - lostMillis >= patienceMillis;
            if (stopped) {
                LOG.info("this node stops its entities and listeners until an active node reaches the database");
                children.stopShort();
            }
        }
    }
}
