package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.support.LimitedWarnings;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Portions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;

/**
 * Keeps the due times of resting rows right. A child that cannot wake gets a mark instead of a time, so that it does not stay
 * the oldest and can be counted. Methods block. Any thread.
 */
final class DueTimes {

    private static final Logger LOG = LogText.logger(DueTimes.class);
    private static final long UNREADABLE_MILLIS = 600_000;
    private static final int SWEEPS_PUT_OFF = 15;

    private final RowParts parts;
    private final SleepingRows sleeping;
    private final LimitedWarnings warnings;
    private final Set<Object> markedWith = ConcurrentHashMap.newKeySet();

    DueTimes(RowParts parts, SleepingRows sleeping) {
        this.parts = parts;
        this.sleeping = sleeping;
        this.warnings = new LimitedWarnings(LOG, parts.time(), 1, Duration.ofMinutes(1));
    }

    /** Changes those rows whose due times do not fit their records. */
    void correct(Phase phase, List<ChildRecord> records, Map<String, RowTable.Head> heads) {
        Object nodes = parts.nodes();
        Predicate<ChildRecord> mustWait = parts.node().mustWait();
        List<RowTable.Head> wrong = new ArrayList<>();
        List<ChildRecord> waiting = new ArrayList<>();
        int otherStatus = 0;
        for (ChildRecord record : records) {
            RowTable.Head head = Objects.requireNonNull(heads.get(record.name()));
            boolean waits = record.phase() == Phase.PASSIVE && parts.needsEntry(record) && mustWait.test(record);
            long dueAt = waits ? whileWaiting(record) : dueAt(phase, record);
            if (dueAt != head.dueAt()) {
                wrong.add(head.withDueAt(dueAt));
            }
            if (waits) {
                waiting.add(record);
            }
            otherStatus += RowTable.statusOf(dueAt) == RowTable.statusOf(head.dueAt()) ? 0 : 1;
        }
        try {
            parts.rows().change(wrong, RowTable::setDue);
        } finally {
            if (wrong.stream().anyMatch(head -> head.dueAt() == RowTable.WAITING)) {
                markedWith.add(nodes);
            }
        }
        sleeping.changed(otherStatus);
        parts.node().found(waiting);
        warnOf(waiting);
        logUnreadable(wrong.stream()
                .filter(head -> head.dueAt() == RowTable.UNREADABLE)
                .map(RowTable.Head::name)
                .toList());
    }

    /** Whether a child was marked as waiting, since the last call, while the nodes were not these. */
    boolean hasMarkedWithOther(Object nodes) {
        List<Object> all = List.copyOf(markedWith);
        all.forEach(markedWith::remove);
        return !all.stream().allMatch(nodes::equals);
    }

    /** A child without a run has expired, and waits only for the update that keeps it longer. */
    private long whileWaiting(ChildRecord record) {
        return record.spec().runs().isEmpty()
                ? parts.horizon() + SWEEPS_PUT_OFF * parts.sweepMillis()
                : RowTable.WAITING;
    }

    private long dueAt(Phase ofRow, ChildRecord record) {
        if (RowRules.rests(record)) {
            return RowRules.dueAt(record);
        }
        return record.unreadable() && ofRow == Phase.PASSIVE
                ? RowTable.UNREADABLE
                : parts.horizon() + UNREADABLE_MILLIS;
    }

    /** Marks the rows of sleeping children that any read of this node has found unreadable. */
    void markUnreadable() {
        for (List<String> names : Portions.split(parts.rows().takeUnreadable(), Rows.TOGETHER)) {
            List<RowTable.Head> unmarked = parts.rows().query(table -> table.sleepingHeads(names)).stream()
                    .filter(head -> head.dueAt() != RowTable.UNREADABLE)
                    .map(head -> head.withDueAt(RowTable.UNREADABLE))
                    .toList();
            parts.rows().change(unmarked, RowTable::setDue);
            sleeping.changed(unmarked.size());
            logUnreadable(unmarked.stream().map(RowTable.Head::name).toList());
        }
    }

    private void logUnreadable(List<String> names) {
        if (!names.isEmpty()) {
            parts.rows().load(names.subList(0, 1), first -> {
                first.stream()
                        .filter(ChildRecord::unreadable)
                        .forEach(record -> LOG.error(
                                "{} sleeping children cannot wake, such as '{}': {}",
                                names.size(),
                                record.name(),
                                Objects.requireNonNull(record.history().lastFailure())
                                        .summary()));
                return true;
            });
        }
    }

    private void warnOf(List<ChildRecord> waiting) {
        waiting.stream()
                .filter(record -> !record.spec().runs().isEmpty())
                .findAny()
                .ifPresent(record ->
                        warnings.warn("child '" + record.name() + "' is due, but sleeps on: no node has its type '"
                                + record.spec().type()
                                + "', or its required node is away. Start such a node, or terminate the child"));
    }
}
