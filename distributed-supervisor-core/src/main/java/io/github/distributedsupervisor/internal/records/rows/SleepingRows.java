package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.SleepingChildren;
import io.github.distributedsupervisor.operations.ChildCounts;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lists and counts the sleeping children in the table. */
final class SleepingRows implements SleepingChildren {

    private static final int MOST_IN_TOTAL = 100_000;
    private static final int MOST_SHOWN = 100;
    private static final long SHOWN_BYTES = 256 << 10;

    /** The coordinator of this name counts. */
    private static final String COUNTER = "sleeping";

    private final RowParts parts;
    private final Rows rows;
    private final SleepingCount all;
    private final SleepingCount waiting;
    private final SleepingCount unreadable;
    private final List<SleepingCount> counts;
    private final AtomicLong unreported = new AtomicLong();
    private Set<String> countedWith = Set.of();
    private long countedLosses;

    private @Nullable Object shownWith;

    /** Whether another round must begin when the current one has ended. */
    private boolean needsRound;

    private String shownUpTo = "";
    private int shownAtOnce = 1;

    SleepingRows(RowParts parts) {
        this.parts = parts;
        this.rows = parts.rows();
        this.all = new SleepingCount(parts, Filter.ALL);
        this.waiting = new SleepingCount(parts, new Filter("", "", null, ChildStatus.WAITING));
        this.unreadable = new SleepingCount(parts, new Filter("", "", null, ChildStatus.UNREADABLE));
        this.counts = List.of(all, unreadable, waiting);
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
    public ChildCounts counts() {
        Map<String, Map<ChildStatus, Long>> byType = new HashMap<>();
        if (parts.isActive()) {
            Map<String, Long> passive = new HashMap<>(all.byType());
            waiting.byType().forEach((type, count) -> {
                add(byType, type, ChildStatus.WAITING, count);
                passive.merge(type, -count, Long::sum);
            });
            unreadable.byType().forEach((type, count) -> {
                add(byType, ChildRecord.UNKNOWN_TYPE, ChildStatus.UNREADABLE, count);
                passive.merge(type, -count, Long::sum);
            });
            passive.forEach((type, count) -> add(byType, type, ChildStatus.PASSIVE, count));
        }
        return new ChildCounts(byType);
    }

    private static void add(Map<String, Map<ChildStatus, Long>> byType, String type, ChildStatus status, long count) {
        if (count > 0) {
            byType.computeIfAbsent(type, same -> new EnumMap<>(ChildStatus.class))
                    .merge(status, count, Long::sum);
        }
    }

    /** Notes that this node has changed whether, or why, so many children sleep. */
    void changed(long changes) {
        unreported.addAndGet(changes);
    }

    @Override
    public void recountAfter(long changes) {
        if (changes > 0) {
            counts.forEach(count -> count.changed(changes));
        }
    }

    /** Counts the next rows, or tells the node that does so of changes. Returns whether more should follow soon. One thread at a time. */
    boolean countNext() {
        long changes = unreported.getAndSet(0);
        if (!isInCharge()) {
            counts.forEach(SleepingCount::forget);
            if (changes > 0) {
                var unused = parts.node()
                        .tellOfSleepers(COUNTER, changes)
                        .thenAcceptAsync(told -> changed(told ? 0 : changes), Runnable::run);
            }
            return false;
        }
        recountAfter(changes);
        Set<String> members = parts.members();
        long losses = rows.writes.losses().count();
        if (!members.containsAll(countedWith) || losses != countedLosses) {
            counts.forEach(
                    SleepingCount::outdated); // a node may have left without telling, or the database has gone back
        }
        countedLosses = losses;
        countedWith = members;
        boolean more = false;
        for (SleepingCount count : counts) {
            more |= count.next(this::search);
        }
        return more;
    }

    /**
     * Shows the node the next few records, so that all follow a changed template in the end. Rests after a round in which
     * the nodes have not changed, and no record was lost or dropped. One thread at a time.
     */
    boolean showNext() {
        if (!isInCharge()) {
            return false;
        }
        Object now = List.of(
                parts.nodes(), rows.writes.losses().count(), parts.node().unfinished());
        if (!now.equals(shownWith)) {
            shownWith = now;
            needsRound = true;
        }
        if (shownUpTo.isEmpty() && !needsRound) {
            return false;
        }
        List<String> names = names(Filter.ALL, shownUpTo, shownAtOnce);
        AtomicLong bytes = new AtomicLong(1);
        AtomicBoolean more = new AtomicBoolean();
        rows.load(names, records -> {
            records.forEach(record -> bytes.addAndGet(record.bytes()));
            more.compareAndSet(false, parts.node().found(records));
            return true;
        });
        needsRound &= !shownUpTo.isEmpty();
        shownUpTo = names.size() < shownAtOnce ? "" : names.get(names.size() - 1);
        shownAtOnce = (int) Math.max(1, Math.min(MOST_SHOWN, SHOWN_BYTES * names.size() / bytes.get()));
        return more.get();
    }

    private boolean isInCharge() {
        return parts.inPartitions(parts.ownPartitions()).test(COUNTER);
    }
}
