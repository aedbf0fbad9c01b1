package io.github.distributedsupervisor.internal.quorum;

import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.internal.cluster.ClusterTime;
import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.LeasePolicy;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets each node decide by itself, so that each side of a split runs all children. It still counts the nodes and
 * confirms their leases, because some of them may need a quorum during a rolling restart that changes the setting.
 */
public class NoQuorum extends QuorumGuard {

    private static final long LATE_NEWS_MILLIS = 50;

    public NoQuorum(ClusterTime time, Lease lease) {
        super(Quorum.off(), time, lease);
    }

    @Override
    protected LeasePolicy policy(LeasePolicy.Parts parts) {
        return new OwnLeases(parts, this);
    }

    @Override
    public synchronized long giveUp(Set<String> members) {
        return 0;
    }

    /** The other node may not have heard of a new member yet, and would run that member's children a second time. */
    @Override
    public long giveUpAsAsked(Set<String> members, Set<String> seen) {
        return members.containsAll(seen) ? 0 : LATE_NEWS_MILLIS;
    }

    @Override
    public synchronized boolean isClear(Set<String> members) {
        return true;
    }

    @Override
    public synchronized Set<String> clearance(Set<String> members) {
        return Set.of();
    }

    @Override
    public synchronized boolean mayBeOvertaken(long sinceMillis, Set<String> earlier, Set<String> members) {
        return false;
    }

    @Override
    public synchronized @Nullable String shortage() {
        return null;
    }

    @Override
    public synchronized void mergeBegins() {}

    @Override
    synchronized boolean mayBeLeftBehind() {
        return false;
    }
}
