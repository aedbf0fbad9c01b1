package io.github.distributedsupervisor.internal.cluster.majority;

import io.github.distributedsupervisor.internal.support.Settings;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whom a node without a lease asks. In a large cluster it must not ask all nodes in each turn, because all may
 * have lost their leases in an overloaded network. So it asks all of them only after a pause that grows with their
 * number. In between it can try single nodes, to notice soon when the network works again. For one thread; only
 * {@link #endPause} can be called on any thread.
 */
final class LeaseRetries {

    private static final long PAUSE_PER_MEMBER_MILLIS = 10;
    private static final long LONG_AGO = Long.MIN_VALUE / 2;

    private final int directNodes;
    private final long longestPauseMillis;
    private volatile long askedAllMillis = LONG_AGO;
    private int tries;

    LeaseRetries(Settings settings) {
        this.directNodes = settings.directNodes();
        this.longestPauseMillis = settings.lease().toMillis();
    }

    /** Whether to ask all nodes now. If so, the next pause begins. */
    boolean asksAll(int members, long nowMillis) {
        long pause = Math.min(longestPauseMillis, PAUSE_PER_MEMBER_MILLIS * (members - directNodes));
        if (nowMillis - askedAllMillis < pause) {
            return false;
        }
        askedAllMillis = nowMillis;
        return true;
    }

    void endPause() {
        askedAllMillis = LONG_AGO;
    }

    /** Chooses one of the nodes that have not confirmed the lease; null when there is none. */
    @Nullable
    String nextToTry(Set<String> peers, Set<String> confirmedBy) {
        List<String> missing =
                peers.stream().filter(peer -> !confirmedBy.contains(peer)).toList();
        return missing.isEmpty() ? null : missing.get(Math.floorMod(tries++, missing.size()));
    }
}
