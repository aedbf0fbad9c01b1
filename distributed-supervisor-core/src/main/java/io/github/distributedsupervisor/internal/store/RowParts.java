package io.github.distributedsupervisor.internal.store;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.Collection;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What the parts of {@link RowRecords} work with. */
record RowParts(
        Registry map, Hints hints, Rows rows, RowRules rules, Supplier<RowNode> attached, Time time, long sweepMillis) {

    /** More than the sweeps by which a child wakes before its run, and the one between two polls. */
    private static final int SWEEPS_AHEAD = 5;

    RowNode node() {
        return attached.get();
    }

    /** Sleeping children that are due by this time have entries. */
    long horizon() {
        return time.epochMillis() + SWEEPS_AHEAD * sweepMillis;
    }

    boolean needsEntry(ChildRecord record) {
        return !RowRules.rests(record) || (record.live() && record.dueAt() <= horizon());
    }

    boolean hasMemberAsHost(ChildRecord record) {
        return record.host() != null && node().members().contains(record.host());
    }

    /** Whether the entry counts instead of the row. A backup may be from before the rows owned the children. */
    boolean isAhead(ChildRecord entry, ChildRecord row) {
        boolean sinceBackup = hasMemberAsHost(entry)
                && entry.incarnation() > row.incarnation()
                && entry.revision() > row.revision()
                && rows.writes.losses().isRecent();
        return !row.unreadable() && (sinceBackup || rules.isAhead(entry, row));
    }

    Predicate<String> inPartitions(Collection<Object> partitionKeys) {
        Set<Integer> partitions = partitionKeys.stream().map(map::partitionOf).collect(Collectors.toSet());
        return name -> partitions.contains(map.partitionOf(name));
    }
}
