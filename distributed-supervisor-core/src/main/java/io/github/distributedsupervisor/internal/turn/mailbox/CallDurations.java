package io.github.distributedsupervisor.internal.turn.mailbox;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How long the recent calls of one child have taken, in nanoseconds, for each method or class of messages. A child whose
 * calls are all short keeps nothing. Any thread.
 */
public final class CallDurations {

    private static final int KEPT = 50;

    private volatile @Nullable Map<Object, Recent> byKind;

    private static final class Recent {
        final long[] durations = new long[KEPT];
        int latest;
    }

    public void add(Object kind, long duration, long timeout) {
        boolean matters = duration > DeadlinePolicy.reserve(timeout) / 10;
        if (matters || byKind != null) {
            add(kind, duration, matters);
        }
    }

    private synchronized void add(Object kind, long duration, boolean matters) {
        Map<Object, Recent> all = byKind;
        all = all == null ? new HashMap<>(2) : all;
        byKind = all;
        Recent recent = matters ? all.computeIfAbsent(kind, first -> new Recent()) : all.get(kind);
        if (recent != null) {
            recent.latest = (recent.latest + 1) % KEPT;
            recent.durations[recent.latest] = duration;
        }
    }

    /** See {@link DeadlinePolicy#isTooLate}. */
    public synchronized boolean isTooLate(Object kind, long timeout, long left) {
        Map<Object, Recent> all = byKind;
        Recent recent = all == null ? null : all.get(kind);
        if (recent == null) {
            return DeadlinePolicy.isTooLate(timeout, left, 0, 0);
        }
        long longest = 0;
        long second = 0;
        for (long duration : recent.durations) {
            second = Math.max(second, Math.min(longest, duration));
            longest = Math.max(longest, duration);
        }
        return DeadlinePolicy.isTooLate(timeout, left, recent.durations[recent.latest], second);
    }
}
