package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.BetweenRuns;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RecordMerge;
import io.github.distributedsupervisor.internal.records.Records;
import io.github.distributedsupervisor.internal.store.BatchStore.Version;
import io.github.distributedsupervisor.internal.store.RowTable;
import io.github.distributedsupervisor.internal.store.StoreWrites;
import org.jspecify.annotations.Nullable;

/**
 * The rules by which rows own their children, as pure functions. {@code docs/design/rows.md} says why they suffice. The
 * simulation overrides one at a time to show that each is needed.
 */
public class RowRules {

    /** What a take adds to the revision. No host makes so many changes that its row does not have. */
    public static final long LEAP = Records.LEAP;

    /** Begins a row with as many leaps as the number of the term, which grows by one each second, so that it also covers an earlier namesake in a backup. */
    private static final long FIRST_REVISION = 1_000;

    /** The due time of a row whose child is awake, or that was written without one. */
    static final long NOT_SET = 0;

    /** Whether neither number of a record is lower than in the other version. */
    static boolean covers(Version one, Version other) {
        return one.incarnation() >= other.incarnation() && one.revision() >= other.revision();
    }

    /** Whether the record needs no entry in the map until it is due. */
    static boolean rests(ChildRecord record) {
        return record.phase() == Phase.PASSIVE || record.phase() == Phase.REMOVED;
    }

    /** When a resting record needs attention, in epoch millis. */
    static long dueAt(ChildRecord record) {
        if (!rests(record)) {
            return NOT_SET;
        }
        return Math.max(NOT_SET + 1, record.live() ? record.dueAt() : record.changedAt() + Records.TOMBSTONE_MILLIS);
    }

    static RowTable.Row rowOf(ChildRecord record) {
        return new RowTable.Row(StoreWrites.describe(record), dueAt(record));
    }

    /**
     * Whether an entry of the map comes after a record: from a later take, or from the record's host. Higher numbers alone
     * do not prove that, because a map may still have entries that were numbered without the rows.
     */
    public boolean isAhead(ChildRecord entry, ChildRecord record) {
        if (entry.unreadable()
                || RecordMerge.hasRenumbered(entry)
                || entry.revision() == record.revision()
                || !covers(Version.of(entry), Version.of(record))) {
            return false;
        }
        boolean ofItsHost = record.host() != null
                && entry.startId().equals(record.startId())
                && (entry.host() == null || entry.host().equals(record.host()))
                && (record.phase() != Phase.STOPPING || entry.phase() == Phase.STOPPING || !entry.live());
        return ofItsHost || entry.revision() - record.revision() >= LEAP / 2;
    }

    /** The record that a take writes. A removal raises the incarnation, as a claim has done already. */
    public ChildRecord taken(@Nullable ChildRecord before, ChildRecord update, long lowestIncarnation) {
        boolean removes = before != null && before.live() && !update.live();
        return update.numbered(
                (before == null ? lowestIncarnation * FIRST_REVISION : before.revision()) + LEAP,
                update.changeId(),
                removes ? Math.max(update.incarnation() + 1, lowestIncarnation) : update.incarnation());
    }

    /** Whether another node may still run the child of this record. */
    public boolean mayRunElsewhere(@Nullable ChildRecord record, String self) {
        return record != null && record.host() != null && !record.hostedBy(self) && !BetweenRuns.is(record);
    }

    /** Whether a resting entry may leave the map. */
    public boolean mayEvict(ChildRecord entry, @Nullable Version row) {
        return Version.of(entry).equals(row);
    }
}
