package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.records.BetweenRuns;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RecordFormat;
import io.github.distributedsupervisor.internal.records.RecordMerge;
import io.github.distributedsupervisor.internal.records.Records;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Version;
import io.github.distributedsupervisor.internal.support.Portions;
import java.util.UUID;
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

    /** By how much the entry of a child that was let go leads its host's record. A late commit or save has the revision between. */
    static final long LET_GO = 2;

    /** By how much a {@link #signpost} is behind its row. No change that is made from it covers that row. */
    private static final long SIGNPOST_LAG = 1_000;

    /** The due time of a row whose child is awake, or that was written without one. */
    static final long NOT_SET = 0;

    /** Whether neither number of a record is lower than in the other version. */
    static boolean covers(Version one, Version other) {
        return one.incarnation() >= other.incarnation() && one.revision() >= other.revision();
    }

    static boolean maySave(RowTable.Row row, Version present) {
        return covers(Version.of(row.child()), present) && present.revision() >= row.lowestRevision();
    }

    /** Whether the record needs no entry in the map until it is due. */
    static boolean rests(ChildRecord record) {
        return record.phase() == Phase.PASSIVE || record.phase() == Phase.REMOVED;
    }

    /** Whether the state of this record need not travel through the map, because it is large, and only its row counts. */
    static boolean keepsStateInRow(ChildRecord record) {
        return record.followsRow() && record.bytes() > Portions.LARGE_BYTES;
    }

    /**
     * The entry for a child that has woken, without its state. To every release it looks like the usual entry of a running child,
     * which is behind the row. It is the same change as no row, so a take that is based on it is refused.
     */
    static ChildRecord signpost(ChildRecord woken) {
        return woken.withoutState().numbered(woken.revision() - SIGNPOST_LAG, UUID.randomUUID(), woken.incarnation());
    }

    /** When a resting record needs attention, in epoch millis. */
    static long dueAt(ChildRecord record) {
        if (!rests(record)) {
            return NOT_SET;
        }
        return Math.max(
                RowTable.FIRST_DUE, record.live() ? record.dueAt() : record.changedAt() + Records.TOMBSTONE_MILLIS);
    }

    static RowTable.Row rowOf(ChildRecord record) {
        StoredChild row = RecordFormat.toStored(record);
        // the next save of a host writes the receipts, so waking a child costs no statement for them
        return new RowTable.Row(record.host() == null ? row : row.withoutReceipts(), dueAt(record));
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

    /**
     * The valid record of a child that follows its row. A later entry may have a state whose receipts or SQL the
     * database has lost. The entry can only tell that the row's host has let the child go.
     */
    public ChildRecord ofFollower(ChildRecord entry, ChildRecord row) {
        long lead = entry.revision() - row.revision();
        boolean letGo = row.host() != null
                && (entry.phase() == Phase.RELEASED || entry.phase() == Phase.STOPPING)
                && entry.host() == null
                && entry.startId().equals(row.startId())
                && lead > 0
                && lead <= LET_GO;
        return letGo ? row.letGo(entry.revision()) : row;
    }

    /**
     * The record that a take writes. A removal raises the incarnation, as a claim has done already. The leap of a
     * child that follows its row depends on the time, so that a take after a restore does not repeat the revisions of a lost one.
     */
    public ChildRecord taken(@Nullable ChildRecord before, ChildRecord update, long lowestIncarnation) {
        boolean removes = before != null && before.live() && !update.live();
        return update.numbered(
                (before == null ? lowestIncarnation * FIRST_REVISION : before.revision())
                        + LEAP
                        + (update.followsRow() ? Math.floorMod(update.changedAt(), LEAP / 4) : 0),
                update.changeId(),
                removes ? Math.max(update.incarnation() + 1, lowestIncarnation) : update.incarnation());
    }

    /** Whether another node may still run the child of this record, unless its short lease has ended. */
    public boolean mayRunElsewhere(@Nullable ChildRecord record, String self) {
        return record != null && record.host() != null && !record.hostedBy(self) && !BetweenRuns.is(record);
    }

    /** How long the host may run the child after it was dropped. Without a promise, only the wait of the list limits that. */
    public long holdMillis(ChildRecord record) {
        LeasePromise promise = LeasePromise.of(record);
        return promise == null ? Group.FOREVER : promise.holdMillis();
    }

    /** Whether a resting entry may leave the map. */
    public boolean mayEvict(ChildRecord entry, @Nullable Version row) {
        return Version.of(entry).equals(row);
    }
}
