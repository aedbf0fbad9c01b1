package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.transport.Standing;
import java.util.Collection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tells an outage of this node alone from one of the database. The other nodes announce the heartbeat counter as they know
 * it, so it grows only while one of them reaches the database. Not thread-safe.
 */
public final class LoneOutage {

    private final long leaseMillis;
    private Group newest = Group.NONE;
    private long grewMillis;

    /** Since when the counter has grown without this node; null while it does not. */
    private @Nullable Long aloneSince;

    public LoneOutage(long leaseMillis) {
        this.leaseMillis = leaseMillis;
    }

    /**
     * Returns whether others have reached the database for a whole lease, and this node has not.
     *
     * @param fails whether the last statement of this node has failed
     */
    public boolean see(boolean fails, Collection<Standing> peers, long now) {
        for (Standing peer : peers) {
            Group row = peer.row();
            if (row.term() > newest.term() || (row.term() == newest.term() && row.beat() > newest.beat())) {
                newest = row;
                grewMillis = now;
                aloneSince = Objects.requireNonNullElse(aloneSince, now);
            }
        }
        if (!fails || now - grewMillis > 2 * leaseMillis) {
            aloneSince = null;
        }
        return aloneSince != null && grewMillis - aloneSince >= leaseMillis;
    }
}
