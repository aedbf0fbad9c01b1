package io.github.distributedsupervisor.boot.internal.jdbc.messages;

import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The count of one part of the table. Its pause grows with its rows, so it costs the same each second whatever their number is. */
final class PacedCount {

    /** Fewer rows are always counted. */
    static final int MANY = 500;

    private static final long MILLIS_PER_ROW = 2;

    /** While the first and the last row of the part stay the same. */
    private static final long MILLIS_PER_STILL_ROW = 20;

    static final long LONGEST_MILLIS = 3_600_000;

    private volatile @Nullable Count last;

    /** @param ends null if it has few rows */
    record Count(long at, @Nullable List<Long> ends, Map<String, MessageBacklog> byType) {}

    /** @param ends tells the first and the last row of the part; empty if it has none */
    Count get(long now, Supplier<List<Long>> ends, Supplier<Map<String, MessageBacklog>> counting) {
        Count known = last;
        if (known != null && known.ends() != null && isRecent(known, now, ends.get())) {
            return known;
        }
        Map<String, MessageBacklog> byType = counting.get();
        Count count = new Count(now, rowsIn(byType) < MANY ? null : ends.get(), byType);
        last = count;
        return count;
    }

    private static boolean isRecent(Count count, long now, List<Long> ends) {
        long pause = rowsIn(count.byType()) * (ends.equals(count.ends()) ? MILLIS_PER_STILL_ROW : MILLIS_PER_ROW);
        return !ends.isEmpty() && now >= count.at() && now - count.at() < Math.min(pause, LONGEST_MILLIS);
    }

    static long rowsIn(Map<String, MessageBacklog> byType) {
        MessageBacklog all = MessageTable.sum(byType.values());
        return all.due() + all.delayed() + all.deadLetters() + all.refused();
    }

    void forget() {
        last = null;
    }
}
