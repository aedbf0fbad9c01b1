package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.Records;
import io.github.distributedsupervisor.internal.store.RowTable;
import io.github.distributedsupervisor.internal.support.LimitedWarnings;
import io.github.distributedsupervisor.internal.support.LogText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the resting rows of this node's partitions that need attention, always from the oldest. Each method does a bounded
 * share, blocks, and returns whether more is to be done at once.
 */
final class DueRows {

    private static final Logger LOG = LoggerFactory.getLogger(DueRows.class);

    /** How many due children wait in the map while the memory for children is used up. */
    private static final int WHILE_CROWDED = 50;

    private static final long MOST_BYTES = 8 << 20;
    private static final long UNREADABLE_MILLIS = 600_000;
    private static final int SWEEPS_PUT_OFF = 15;

    private final RowParts parts;
    private final Rows rows;
    private final LimitedWarnings warnings;

    DueRows(RowParts parts) {
        this.parts = parts;
        this.rows = parts.rows();
        this.warnings = new LimitedWarnings(LOG, parts.time(), 1, Duration.ofMinutes(1));
    }

    /** Loads the sleeping children that are due soon. The coordinator then wakes or removes them. */
    boolean loadDue() {
        int most = parts.node().isCrowded() ? WHILE_CROWDED : Rows.PAGE;
        Map<String, RowTable.Head> due = own(Phase.PASSIVE, RowRules.NOT_SET + 1, parts.horizon(), most);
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
            correct(
                    records.stream()
                            .filter(record -> record.unreadable() || !parts.needsEntry(record))
                            .toList(),
                    due);
            Map<Boolean, List<ChildRecord>> byWait = records.stream()
                    .filter(record -> record.phase() == Phase.PASSIVE && parts.needsEntry(record))
                    .collect(Collectors.partitioningBy(mustWait));
            putOff(byWait.getOrDefault(true, List.of()));
            List<ChildRecord> needed = byWait.getOrDefault(false, List.of());
            RowRepair.awaitAll(needed.stream()
                    .map(record -> parts.hints().publishOnce(null, record))
                    .toList());
            parts.node().check(needed.stream().map(ChildRecord::name).toList());
            return bytes.addAndGet(needed.stream().mapToLong(ChildRecord::bytes).sum()) < MOST_BYTES;
        });
        return full && bytes.get() < MOST_BYTES;
    }

    /** Such children would fill the map, or keep the later ones out of it. */
    private void putOff(List<ChildRecord> records) {
        long later = parts.horizon() + SWEEPS_PUT_OFF * parts.sweepMillis();
        rows.change(
                records.stream()
                        .map(record -> new RowTable.Head(record.name(), record.incarnation(), record.revision(), later))
                        .toList(),
                RowTable::setDue);
        parts.node().found(records);
        records.stream()
                .filter(record -> !record.spec().runs().isEmpty())
                .findAny()
                .ifPresent(record ->
                        warnings.warn("child '" + record.name() + "' is due, but sleeps on: no node has its type '"
                                + record.spec().type()
                                + "', or its required node is away. Start such a node, or terminate the child"));
    }

    /** Gives due times to the rows that were written without. */
    boolean fill(Phase phase) {
        Map<String, RowTable.Head> unset = own(phase, RowRules.NOT_SET, RowRules.NOT_SET, Rows.PAGE);
        rows.load(unset.keySet(), records -> {
            correct(records, unset);
            parts.node().found(records);
            return true;
        });
        return !unset.isEmpty();
    }

    /** An unreadable row is put off, so that it does not stay the oldest. */
    private void correct(List<ChildRecord> records, Map<String, RowTable.Head> heads) {
        List<RowTable.Head> wrong = new ArrayList<>();
        for (ChildRecord record : records) {
            RowTable.Head head = Objects.requireNonNull(heads.get(record.name()));
            long dueAt = RowRules.rests(record) ? RowRules.dueAt(record) : parts.horizon() + UNREADABLE_MILLIS;
            if (dueAt != head.dueAt()) {
                wrong.add(head.withDueAt(dueAt));
            }
        }
        rows.change(wrong, RowTable::setDue);
        List<ChildRecord> unreadable =
                records.stream().filter(ChildRecord::unreadable).toList();
        if (!unreadable.isEmpty()) {
            ChildRecord first = unreadable.get(0);
            LOG.error(
                    "{} sleeping children cannot wake, such as '{}': {}",
                    unreadable.size(),
                    LogText.of(first.name()),
                    Objects.requireNonNull(first.history().lastFailure()).summary());
        }
    }

    /** Deletes the tombstones that have expired. */
    boolean purge() {
        List<RowTable.Head> expired =
                own(Phase.REMOVED, RowRules.NOT_SET + 1, parts.time().epochMillis(), Rows.PAGE).values().stream()
                        .filter(head -> parts.mayForget(head.incarnation(), head.dueAt() - Records.TOMBSTONE_MILLIS))
                        .toList();
        rows.change(expired, RowTable::delete);
        return !expired.isEmpty();
    }

    /** Clears all due times, because a node with its records in memory changes rows without them. */
    void clear() {
        for (Phase phase : Phase.values()) {
            rows.pages(phase, RowRules.NOT_SET + 1, Long.MAX_VALUE, page -> {
                rows.change(
                        page.stream()
                                .map(head -> head.withDueAt(RowRules.NOT_SET))
                                .toList(),
                        RowTable::setDue);
                return true;
            });
        }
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
