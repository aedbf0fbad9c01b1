package io.github.distributedsupervisor.internal.support;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Logs the first warning of each kind, and then only a count each minute while it recurs. Any thread. */
public final class GroupedWarnings {

    private static final long PERIOD_MILLIS = 60_000;

    /** Further kinds share one count. */
    private static final int MOST_KINDS = 100;

    private final Logger log;
    private final Time time;
    private final Map<Object, Repeats> kinds = new LinkedHashMap<>();

    private record Repeats(long sinceMillis, long count, String last) {}

    public GroupedWarnings(Logger log, Time time) {
        this.log = log;
        this.time = time;
    }

    public void warn(Object kind, String text, @Nullable Throwable failure) {
        if (isFirst(kind, text)) {
            log.warn("{}", text, failure);
        } else {
            log.debug("{}", text, failure);
        }
    }

    private synchronized boolean isFirst(Object kind, String text) {
        Object key = kinds.size() < MOST_KINDS || kinds.containsKey(kind) ? kind : this;
        Repeats earlier = kinds.get(key);
        kinds.put(
                key,
                earlier == null
                        ? new Repeats(time.millis(), 0, text)
                        : new Repeats(earlier.sinceMillis(), earlier.count() + 1, text));
        return earlier == null;
    }

    /** Logs the counts whose minute is over. */
    public void summarize() {
        summarize(PERIOD_MILLIS);
    }

    public void summarizeNow() {
        summarize(0);
    }

    private synchronized void summarize(long ageMillis) {
        long now = time.millis();
        kinds.values().removeIf(each -> now - each.sinceMillis() >= ageMillis && each.count() == 0);
        kinds.replaceAll((kind, each) -> {
            if (now - each.sinceMillis() < ageMillis) {
                return each;
            }
            log.warn("{} more failures like this one are shown only at the level DEBUG: {}", each.count(), each.last());
            return new Repeats(now, 0, each.last());
        });
    }
}
