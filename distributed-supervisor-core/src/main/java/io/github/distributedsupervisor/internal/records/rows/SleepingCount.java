package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.SleepingChildren.Filter;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The number of the sleeping children that a filter selects, by type. One thread at a time counts; any may read. */
final class SleepingCount {

    private static final int AT_ONCE = 10_000;

    /** A node reports its changes at each sweep. */
    private static final int QUIET_SWEEPS = 3;

    private final RowParts parts;
    private final Filter filter;
    private final Recounts recounts;
    private final Map<String, Long> round = new HashMap<>();

    /** Null between two rounds. */
    private @Nullable String countedUpTo = "";

    private volatile @Nullable Map<String, Long> complete;
    private volatile Map<String, Long> partial = Map.of();

    SleepingCount(RowParts parts, Filter filter) {
        this.parts = parts;
        this.filter = filter;
        this.recounts = new Recounts(QUIET_SWEEPS * parts.sweepMillis());
    }

    /** Grows from zero during the first round. */
    Map<String, Long> byType() {
        return Objects.requireNonNullElse(complete, partial);
    }

    private long total() {
        return byType().values().stream().mapToLong(Long::longValue).sum();
    }

    void changed(long changes) {
        recounts.changed(changes, parts.time().millis());
    }

    /** Notes that any row may have changed. */
    void outdated() {
        changed(1 + total());
    }

    void forget() {
        complete = null;
        partial = Map.of();
        countedUpTo = "";
    }

    /** Counts the next rows if that is due. Blocks, and returns whether the round goes on. */
    boolean next(Function<Function<RowTable, RowTable.Count>, RowTable.Count> search) {
        long now = parts.time().millis();
        if (countedUpTo == null && !recounts.isDue(total(), now)) {
            return false;
        }
        String after = Objects.requireNonNullElse(countedUpTo, "");
        countedUpTo = after;
        if (after.isEmpty()) {
            recounts.begins(now);
            round.clear();
        }
        RowTable.Count count = search.apply(table -> table.count(filter, after, AT_ONCE));
        count.byType().forEach((type, number) -> round.merge(type, number, Long::sum));
        partial = Map.copyOf(round);
        if (count.total() < AT_ONCE) {
            complete = partial;
            countedUpTo = null;
            return false;
        }
        countedUpTo = count.last();
        return true;
    }
}
