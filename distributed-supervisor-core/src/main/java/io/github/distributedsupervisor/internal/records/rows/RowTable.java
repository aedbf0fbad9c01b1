package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RecordFormat;
import io.github.distributedsupervisor.internal.records.SleepingChildren;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The statements of one node on the rows of the children. Each commits by itself. An exception leaves all its results
 * unknown. Results are in the order of the arguments, whose names differ. Any thread; the methods block.
 */
public interface RowTable {

    /** How many threads write at once, unless the database has a lower limit. */
    int CONCURRENT_WRITES = 8;

    /** Stands for a take that does not depend on the term. */
    long ANY_TERM = -1;

    /** Stands for a take that any process may make, even if the list does not name it. The list must still have its mark. */
    long UNLISTED = -2;

    /** The due time of a sleeping child that is due, but that no node can run.  */
    long WAITING = 1;

    /** The due time of a sleeping child whose row cannot be read. */
    long UNREADABLE = 2;

    /** The lowest due time that is a time. */
    long FIRST_DUE = 3;

    /** The status of a sleeping child with this due time. */
    static ChildStatus statusOf(long dueAt) {
        return dueAt == WAITING
                ? ChildStatus.WAITING
                : dueAt == UNREADABLE ? ChildStatus.UNREADABLE : ChildStatus.PASSIVE;
    }

    /** Which change of a record a row has. */
    record Version(long incarnation, long revision, boolean removed) {

        public static Version of(StoredChild child) {
            return new Version(child.incarnation(), child.revision(), child.removed());
        }

        public static Version of(ChildRecord record) {
            return new Version(record.incarnation(), record.revision(), !record.live());
        }

        public boolean isAfter(Version other) {
            return incarnation == other.incarnation ? revision > other.revision : incarnation > other.incarnation;
        }
    }

    /**
     * What a statement writes.
     *
     * @param dueAt see {@code RowRules#dueAt}
     * @param lowestRevision a save does not replace an older row
     */
    record Row(StoredChild child, long dueAt, long lowestRevision) {

        /** A child that follows its row replaces only the one before, or that would get a state whose receipts or SQL are lost. */
        public Row(StoredChild child, long dueAt) {
            this(child, dueAt, RecordFormat.followsRow(child) ? child.revision() - 1 : 0);
        }

        /** The same row for a save that fails if the database has lost this revision. */
        Row following(long revision) {
            return new Row(child, dueAt, Math.max(lowestRevision, revision));
        }
    }

    /**
     * A change by somebody other than the host.
     *
     * @param read the version that the row must have; null when there must be no row
     * @param term the term that the list must have, {@link #ANY_TERM} or {@link #UNLISTED}
     */
    record Take(Row row, @Nullable Version read, long term) {}

    /** A row without its content. */
    record Head(String name, long incarnation, long revision, long dueAt) {

        /** Comes before all rows that are due at this time or later. */
        public static Head before(long dueAt) {
            return new Head("", 0, 0, dueAt);
        }

        public Head withDueAt(long newDueAt) {
            return new Head(name, incarnation, revision, newDueAt);
        }
    }

    /**
     * The numbers of some sleeping children.
     *
     * @param last the greatest name that was counted; empty when there was none
     */
    record Count(Map<String, Long> byType, String last) {

        public long total() {
            return byType.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    /** The contents of the rows, by name. Names without a row are missing. */
    Map<String, byte[]> load(Collection<String> names);

    /**
     * What the first read of a row finds.
     *
     * @param content null if it is too large
     * @param sleeps whether its child sleeps; only known if the content is left out
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Preview(byte @Nullable [] content, int bytes, boolean sleeps) {}

    /** Like {@link #load}, but without the contents that have more bytes than this. */
    default Map<String, Preview> preview(Collection<String> names, int mostBytes) {
        Map<String, Preview> previews = new HashMap<>();
        load(names)
                .forEach((name, content) -> previews.put(
                        name,
                        content.length <= mostBytes
                                ? new Preview(content, content.length, false)
                                : new Preview(
                                        null,
                                        content.length,
                                        StoreReader.parse(name, content).phase() == Phase.PASSIVE)));
        return previews;
    }

    /** The versions of the rows, by name. Names without a row are missing. */
    Map<String, Version> versions(Collection<String> names);

    /**
     * Replaces the rows whose incarnations and revisions are not higher, nor below {@link Row#lowestRevision}. Inserts none,
     * and ignores the list of nodes. Also writes the {@linkplain StoredChild#receipts receipts} of the replaced rows, as a take
     * does. After an exception, a row may be there without them.
     */
    List<Boolean> save(List<Row> rows);

    /** Whether several saves cost less than a call for each. Does not block. */
    boolean savesTogether();

    /** How many writes can be under way without waiting for each other. Does not block. */
    default int concurrentWrites() {
        return CONCURRENT_WRITES;
    }

    /** What has become of a take that does not wait for the lock of its row. */
    enum Taken {
        WRITTEN,
        REFUSED,
        /** Nothing was written, and nothing is decided. */
        LOCKED
    }

    /**
     * Writes the rows that are as they were read, if the list has its mark and names this node. A locked row holds up neither
     * the others nor a connection, if the database can skip it.
     */
    List<Taken> take(List<Take> takes);

    /** Gives a row another name and content, if it is as it was read, and no row has that name. Writes no receipts. */
    default boolean rename(String name, Version read, Row renamed) {
        throw new UnsupportedOperationException("this database has no entities with plain names");
    }

    /** Whether several takes cost less than a call for each. Does not block. */
    boolean takesTogether();

    /** The same table, whose reads leave a connection to claims and saves. Does not block. */
    default RowTable inBackground() {
        return this;
    }

    /** The next rows in this phase that are due by this time, ordered by their due times and names. */
    List<Head> heads(Phase phase, Head after, long dueBy, int limit);

    /** Like {@link #heads}, for the tombstones of a type whose names have no tenant. */
    default List<Head> plainTombstones(String type, Head after, int limit) {
        return List.of();
    }

    /** The rows of those of these children that sleep. */
    List<Head> sleepingHeads(List<String> names);

    /** Sets the due times of the rows that still have these versions. */
    void setDue(List<Head> heads);

    /** Deletes the rows that still have these versions. */
    void delete(List<Head> heads);

    /** Whether the list of nodes {@linkplain Group#continues continues} this one. */
    boolean continues(Group list);

    /** The next names that a filter selects, in the order of their characters, as of one moment. */
    List<String> sleeping(SleepingChildren.Filter filter, String after, int limit);

    /** Counts what {@link #sleeping} would return. */
    Count count(SleepingChildren.Filter filter, String after, int limit);

    /** Does not block. */
    ReceiptTable receipts();

    /** The transactions that can write these rows together with those of the application. Does not block. */
    default Transactions transactions() {
        throw new UnsupportedOperationException("this database has no transactions");
    }
}
