package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.Records;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the resting rows of this node's partitions that need attention, always from the oldest. Each method does a bounded
 * share, blocks, and returns whether more is to be done at once.
 */
final class DueRows {

    /** How many due children wait in the map while the memory for children is used up. */
    private static final int WHILE_CROWDED = 50;

    private static final long MOST_BYTES = 8 << 20;

    private final RowParts parts;
    private final Rows rows;
    private final DueTimes times;
    private final ReceiptRows receipts;

    /** Lower if the last children that were loaded are so large that only a few may wait at any time. */
    private volatile int fitting = WHILE_CROWDED;

    DueRows(RowParts parts, DueTimes times, ReceiptRows receipts) {
        this.parts = parts;
        this.rows = parts.rows();
        this.times = times;
        this.receipts = receipts;
    }

    /** Loads the sleeping children that are due soon. The coordinator then wakes or removes them. */
    boolean loadDue() {
        int most = parts.node().isCrowded() || fitting < WHILE_CROWDED ? fitting : Rows.PAGE;
        Map<String, RowTable.Head> due = own(Phase.PASSIVE, RowTable.FIRST_DUE, parts.horizon(), most);
        boolean full = due.size() == Rows.PAGE;
        AtomicLong bytes = new AtomicLong();
        Predicate<ChildRecord> mustWait = parts.node().mustWait();
        for (ChildRecord waiting : parts.map().named(due.keySet())) {
            if (waiting.revision()
                            >= Objects.requireNonNull(due.get(waiting.name())).revision()
                    && parts.needsEntry(waiting)
                    && !mustWait.test(waiting)) {
                due.remove(waiting.name());
            }
        }
        rows.load(List.copyOf(due.keySet()), records -> {
            Map<Boolean, List<ChildRecord>> byNeed = records.stream()
                    .collect(Collectors.partitioningBy(record ->
                            record.phase() == Phase.PASSIVE && parts.needsEntry(record) && !mustWait.test(record)));
            List<ChildRecord> needed = byNeed.getOrDefault(true, List.of());
            needed.stream()
                    .mapToLong(ChildRecord::bytes)
                    .average()
                    .ifPresent(size -> fitting = (int) Math.max(1, Math.min(WHILE_CROWDED, MOST_BYTES / size)));
            MapWrites.awaitAll(needed.stream()
                    .map(record -> parts.hints().publishOnce(null, record))
                    .toList());
            parts.node().check(needed.stream().map(ChildRecord::name).toList());
            times.correct(
                    Phase.PASSIVE, byNeed.getOrDefault(false, List.of()), due); // last, because a row may be locked
            return bytes.addAndGet(needed.stream().mapToLong(ChildRecord::bytes).sum()) < MOST_BYTES;
        });
        return full && bytes.get() < MOST_BYTES;
    }

    /** Gives due times to the rows that were written without. */
    boolean fill(Phase phase) {
        Map<String, RowTable.Head> unset = own(phase, RowRules.NOT_SET, RowRules.NOT_SET, Rows.PAGE);
        rows.load(unset.keySet(), records -> {
            times.correct(phase, records, unset);
            parts.node().found(records);
            return true;
        });
        return !unset.isEmpty();
    }

    /** Deletes the tombstones that have expired, unless one is still the only place of a receipt, or cannot be read to tell. */
    boolean purge() {
        Map<String, RowTable.Head> due =
                own(Phase.REMOVED, RowRules.NOT_SET + 1, parts.time().epochMillis(), Rows.PAGE);
        List<RowTable.Head> expired = due.values().stream()
                .filter(head -> parts.mayForget(head.incarnation(), head.dueAt() - Records.TOMBSTONE_MILLIS))
                .toList();
        Set<String> needed = new HashSet<>();
        rows.load(expired.stream().map(RowTable.Head::name).toList(), tombstones -> {
            needed.addAll(receipts.saveMissing(tombstones));
            List<ChildRecord> unread =
                    tombstones.stream().filter(ChildRecord::unreadable).toList();
            unread.forEach(record -> needed.add(record.name()));
            times.correct(Phase.REMOVED, unread, due);
            return true;
        });
        rows.change(
                expired.stream().filter(head -> !needed.contains(head.name())).toList(), RowTable::delete);
        return expired.size() > needed.size();
    }

    /** Reads only a few pages for each member, so a node does not run far ahead of a slow one. */
    private Map<String, RowTable.Head> own(Phase phase, long dueFrom, long dueBy, int most) {
        Set<Object> partitions = parts.ownPartitions();
        Predicate<String> isOwn = parts.inPartitions(partitions);
        Map<String, RowTable.Head> own = new LinkedHashMap<>();
        AtomicInteger pagesLeft = new AtomicInteger(4 * parts.members().size());
        if (!partitions.isEmpty()) {
            rows.pages(phase, dueFrom, dueBy, page -> {
                page.stream()
                        .filter(head -> isOwn.test(head.name()))
                        .limit(most - own.size())
                        .forEach(head -> own.put(head.name(), head));
                return own.size() < most && pagesLeft.decrementAndGet() > 0;
            });
        }
        return own;
    }
}
