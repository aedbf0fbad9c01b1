package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.SleepingChildren;
import io.github.distributedsupervisor.internal.store.RowTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lists and counts the sleeping children in the table. */
final class SleepingRows implements SleepingChildren {

    private static final int MOST_IN_TOTAL = 100_000;
    private static final int COUNTED_AT_ONCE = 10_000;
    private static final int MOST_SHOWN = 100;
    private static final long SHOWN_BYTES = 256 << 10;

    /** The coordinator of this name counts. */
    private static final String COUNTER = "sleeping";

    private final RowParts parts;
    private final Rows rows;
    private final Map<String, Long> round = new HashMap<>();
    private final AtomicBoolean changed = new AtomicBoolean(true);

    private String countedUpTo = "";
    private boolean hurries;
    private String shownUpTo = "";
    private int shownAtOnce = 1;
    private volatile @Nullable Map<String, Long> complete;
    private volatile Map<String, Long> partial = Map.of();

    SleepingRows(RowParts parts) {
        this.parts = parts;
        this.rows = parts.rows();
    }

    @Override
    public boolean includes(ChildRecord record) {
        return record.phase() == Phase.PASSIVE;
    }

    @Override
    public List<String> names(Filter filter, String after, int limit) {
        return search(table -> table.sleeping(filter, after, limit));
    }

    @Override
    public long total(Filter filter) {
        return search(table -> table.count(filter, "", MOST_IN_TOTAL)).total();
    }

    /** Searches take turns, so that they leave connections for the children. */
    private synchronized <T> T search(Function<RowTable, T> statement) {
        return rows.query(statement);
    }

    @Override
    public void forEach(Consumer<List<ChildRecord>> action) {
        List<String> page = List.of("");
        do {
            page = names(Filter.ALL, page.get(page.size() - 1), Rows.PAGE);
            rows.load(page, records -> {
                action.accept(records);
                return true;
            });
        } while (page.size() == Rows.PAGE);
    }

    @Override
    public Map<String, Long> counts() {
        return parts.isActive() ? Objects.requireNonNullElse(complete, partial) : Map.of();
    }

    /** Notes that a child may have fallen asleep or woken. */
    void changed() {
        changed.set(true);
    }

    /** Counts the next rows. Returns whether more should follow soon, because the numbers are outdated. One thread at a time. */
    boolean countNext() {
        if (!isInCharge()) {
            complete = null;
            beginRound();
            return false;
        }
        if (countedUpTo.isEmpty()) {
            hurries = changed.getAndSet(false) || complete == null;
        }
        RowTable.Count count = search(table -> table.count(Filter.ALL, countedUpTo, COUNTED_AT_ONCE));
        count.byType().forEach((type, number) -> round.merge(type, number, Long::sum));
        partial = Map.copyOf(round);
        countedUpTo = count.last();
        if (count.total() < COUNTED_AT_ONCE) {
            complete = partial;
            beginRound();
            return false;
        }
        return hurries || changed.get();
    }

    /** Shows the node the next few records, so that all follow a changed template in the end. One thread at a time. */
    boolean showNext() {
        if (!isInCharge()) {
            return false;
        }
        List<String> names = names(Filter.ALL, shownUpTo, shownAtOnce);
        shownUpTo = names.size() < shownAtOnce ? "" : names.get(names.size() - 1);
        AtomicLong bytes = new AtomicLong(1);
        AtomicBoolean more = new AtomicBoolean();
        rows.load(names, records -> {
            records.forEach(record -> bytes.addAndGet(record.bytes()));
            more.compareAndSet(false, parts.node().found(records));
            return true;
        });
        shownAtOnce = (int) Math.max(1, Math.min(MOST_SHOWN, SHOWN_BYTES * names.size() / bytes.get()));
        return more.get();
    }

    private boolean isInCharge() {
        return parts.inPartitions(parts.ownPartitions()).test(COUNTER);
    }

    private void beginRound() {
        round.clear();
        partial = Map.of();
        countedUpTo = "";
    }
}
