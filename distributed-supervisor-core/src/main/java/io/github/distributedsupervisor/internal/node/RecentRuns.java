package io.github.distributedsupervisor.internal.node;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** Limits how many runs of a schedule are recorded, so that frequent runs do not fill the history. Thread-safe. */
final class RecentRuns {

    private static final long PERIOD_MILLIS = 60_000;

    /** When each run was recorded, oldest first. */
    private final Map<Run, Long> recorded = new LinkedHashMap<>();

    private record Run(String child, String schedule, boolean failed) {}

    /**
     * Returns whether to record a run, and remembers it in that case. False if a run of the same schedule with the same
     * outcome was recorded in the last minute.
     */
    synchronized boolean isNew(String child, String schedule, boolean failed, long nowMillis) {
        Iterator<Long> times = recorded.values().iterator();
        while (times.hasNext() && nowMillis - times.next() >= PERIOD_MILLIS) {
            times.remove();
        }
        return recorded.putIfAbsent(new Run(child, schedule, failed), nowMillis) == null;
    }
}
