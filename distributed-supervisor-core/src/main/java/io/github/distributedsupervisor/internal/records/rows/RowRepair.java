package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Version;
import io.github.distributedsupervisor.internal.support.Portions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Brings the map in line with the rows: saves what is ahead of its row, replaces what is behind, and evicts what rests. The
 * work depends only on the children that are awake. Methods block and throw when the map or the database does not answer,
 * except where noted. Any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a save is repeated until it is decided
final class RowRepair {

    private static final int PARTITIONS_AT_ONCE = 32;
    private static final Set<Phase> AWAKE =
            EnumSet.complementOf(EnumSet.of(Phase.PASSIVE, Phase.REMOVED, Phase.UNREADABLE));

    private final RowParts parts;
    private final Registry map;
    private final Rows rows;
    private final Map<String, Long> noted;

    private record Awake(Phase phase, long incarnation, long revision) {}

    RowRepair(RowParts parts) {
        this(parts, parts.rows(), new ConcurrentHashMap<>());
    }

    private RowRepair(RowParts parts, Rows rows, Map<String, Long> noted) {
        this.parts = parts;
        this.map = parts.map();
        this.rows = rows;
        this.noted = noted;
    }

    /** The same repair for partitions that this node has taken over, whose claims wait for it. */
    RowRepair inForeground() {
        return new RowRepair(parts, rows.inForeground(), noted);
    }

    /** Has a name repaired soon. Not at once, because a late copy of an earlier record must still meet the entry. Does not block. */
    void note(String name) {
        noted.putIfAbsent(name, parts.time().millis() + parts.sweepMillis() / 2);
    }

    /** Notes those entries that need not stay, and returns the same list. Does not block. */
    List<ChildRecord> noteResting(List<ChildRecord> entries) {
        entries.stream()
                .filter(entry -> !parts.needsEntry(entry) || isOfStandby(entry))
                .forEach(entry -> note(entry.name()));
        return entries;
    }

    /** Such a host does not tell this map when the entity leaves it. */
    private boolean isOfStandby(ChildRecord entry) {
        return LeasePromise.holdsAlone(entry) && !parts.hasMemberAsHost(entry);
    }

    /** Whether the entry for a saved record cannot wait for a sweep, because its memory is needed. Does not block. */
    boolean isInTheWay(ChildRecord saved) {
        return !parts.needsEntry(saved) && parts.node().lacksRoomFor(saved);
    }

    void repairNoted() {
        long now = parts.time().millis();
        List<String> due = noted.entrySet().stream()
                .filter(each -> each.getValue() <= now)
                .map(Map.Entry::getKey)
                .toList();
        for (List<String> some : Portions.split(due, Rows.PAGE)) {
            some.forEach(noted::remove);
            try {
                repair(some);
            } catch (RuntimeException e) {
                some.forEach(this::note);
                throw e;
            }
        }
    }

    /** Repairs the entries of these partitions, and the rows of this node's children. Returns how many entries it has written. */
    int repairPartitions(List<Object> partitionKeys) {
        List<ChildRecord> hosted = parts.node().hosted();
        Map<String, Awake> awake = awakeRows();
        Set<String> different = new TreeSet<>();
        for (ChildRecord own : hosted) {
            Awake row = awake.get(own.name());
            if (row == null || row.revision() < own.revision()) {
                different.add(own.name());
            }
        }
        Set<String> members = parts.members();
        for (List<Object> keys : Portions.split(partitionKeys, PARTITIONS_AT_ONCE)) {
            for (ChildRecord entry : map.inPartitions(new HashSet<>(keys))) {
                if (!isCurrent(entry, awake.remove(entry.name()), members)) {
                    different.add(entry.name());
                }
            }
        }
        awake.keySet().stream().filter(parts.inPartitions(partitionKeys)).forEach(different::add);
        return Portions.split(List.copyOf(different), Rows.PAGE).stream()
                .mapToInt(this::repair)
                .sum();
    }

    private Map<String, Awake> awakeRows() {
        Map<String, Awake> awake = new HashMap<>();
        for (Phase phase : AWAKE) {
            rows.pages(phase, RowRules.NOT_SET, Long.MAX_VALUE, page -> {
                page.forEach(head -> awake.put(head.name(), new Awake(phase, head.incarnation(), head.revision())));
                return true;
            });
        }
        return awake;
    }

    /** A host that is a member copies not each of its states into the map. */
    private static boolean isCurrent(ChildRecord entry, @Nullable Awake row, Set<String> members) {
        if (row == null) {
            return RowRules.rests(entry);
        }
        long lag = row.revision() - entry.revision();
        boolean mayLag = entry.phase() == Phase.RUNNING && members.contains(entry.host());
        return row.phase() == entry.phase()
                && row.incarnation() == entry.incarnation()
                && (lag == 0 || (mayLag && lag > 0 && lag < RowRules.LEAP));
    }

    /** Repairs up to a page of names. Returns how many entries it has written. */
    int repair(List<String> names) {
        Map<String, ChildRecord> entries = new HashMap<>();
        Map<String, ChildRecord> hosted = new HashMap<>();
        names.forEach(name -> hosted.compute(name, (same, none) -> parts.node().hosted(name)));
        map.named(new HashSet<>(names)).forEach(entry -> entries.put(entry.name(), entry));
        Map<String, Version> versions = rows.versions(names); // last, so that no row is behind only by chance
        List<ChildRecord> dropped = new ArrayList<>();
        List<String> different = new ArrayList<>();
        for (String name : names) {
            ChildRecord entry = entries.get(name);
            Version row = versions.get(name);
            saveOwn(hosted.get(name), row);
            if (entry != null
                    && ((!parts.needsEntry(entry) && parts.rules().mayEvict(entry, row))
                            || (row == null && isLeftOver(entry)))) {
                dropped.add(entry);
            } else if (row != null && !pointsTo(entry, hosted.get(name), row)) {
                different.add(name);
            }
        }
        MapWrites.awaitAll(dropped.stream().map(parts.hints()::drop).toList());
        different.removeAll(restingWithoutEntry(different, entries));
        int written = align(different, entries);
        parts.node().check(names);
        return written;
    }

    /** Whether an entry is the {@link RowRules#signpost} of a child that runs here, which needs no copy of its state. */
    private static boolean pointsTo(@Nullable ChildRecord entry, @Nullable ChildRecord own, Version row) {
        return entry != null
                && own != null
                && RowRules.keepsStateInRow(own)
                && Version.of(own).equals(row)
                && own.continuesRunOf(entry)
                && entry.followsRow()
                && entry.revision() < own.revision()
                && entry.state() == null;
    }

    /** The names that sleep, and neither have an entry nor need one. Their rows may be large, and are not loaded. */
    private Set<String> restingWithoutEntry(List<String> names, Map<String, ChildRecord> entries) {
        List<String> missing =
                names.stream().filter(name -> !entries.containsKey(name)).toList();
        long horizon = parts.horizon();
        return missing.isEmpty()
                ? Set.of()
                : rows.query(table -> table.sleepingHeads(missing)).stream()
                        .filter(head -> head.dueAt() > horizon)
                        .map(RowTable.Head::name)
                        .collect(Collectors.toSet());
    }

    private void saveOwn(@Nullable ChildRecord own, @Nullable Version row) {
        if (own == null || (row == null && parts.node().hosted(own.name()) == null)) {
            return; // a child that has refused to start deletes its row
        }
        if (row == null && rows.writes.losses().forgetIfRenamed(own.name())) {
            return; // it has gone to sleep, and this node has yet to hear that
        }
        if (own.followsRow()) {
            stopIfLost(own, row);
        } else if (row == null && parts.isActive()) {
            rows.writes.losses().foundInRepair("the row of child '" + own.name() + "' is gone");
            insert(own);
        } else if (row != null && row.revision() < own.revision()) {
            rows.writes.save(own, Wait.NOT_AT_ALL);
        }
    }

    /** The database has lost the receipts or the SQL that belong to its state, so it must go on from its row. */
    private void stopIfLost(ChildRecord own, @Nullable Version row) {
        if (row == null || row.revision() < own.revision()) {
            rows.writes
                    .losses()
                    .foundInRepair("the row of child '" + own.name() + "' is older than its last save, or gone");
            parts.node().stopOutdated(own);
        }
    }

    /**
     * Whether an entry without a row is older than a deleted tombstone. Otherwise the database has lost the row, which is
     * written back, or that is not known yet.
     */
    private boolean isLeftOver(ChildRecord entry) {
        RowNode node = parts.node();
        if (!entry.live() || entry.unreadable()) {
            return true;
        }
        if (entry.hostedBy(parts.self())
                ? node.hosted(entry.name()) != null
                : entry.established() && parts.hasMemberAsHost(entry)) {
            return false; // its host knows
        }
        if (entry.followsRow()) {
            return true;
        }
        Group list = parts.list();
        if (rows.writes.losses().isRecent()) {
            whole(entry).ifPresent(this::insert);
            return false;
        }
        return rows.query(table -> table.continues(list));
    }

    private void insert(ChildRecord record) {
        rows.query(table -> table.take(List.of(new RowTable.Take(RowRules.rowOf(record), null, RowTable.ANY_TERM))));
    }

    private Optional<ChildRecord> whole(ChildRecord entry) {
        return Optional.ofNullable(entry.isOutline() ? map.whole(entry.name()) : entry)
                .filter(found -> ChildRecord.same(found, entry));
    }

    private int align(List<String> names, Map<String, ChildRecord> entries) {
        AtomicInteger written = new AtomicInteger();
        rows.load(names, records -> {
            List<CompletableFuture<Outcome>> changes = new ArrayList<>();
            for (ChildRecord row : records) {
                ChildRecord entry = entries.get(row.name());
                if (row.unreadable() && entry != null && (entry.unreadable() || parts.hasMemberAsHost(entry))) {
                    continue;
                }
                if (entry != null && entry.followsRow() && !row.unreadable()) {
                    ChildRecord valid = parts.rules().ofFollower(entry, row);
                    if (!parts.outlivesRow(entry, row) && !ChildRecord.same(entry, valid)) {
                        changes.add(parts.overrule(entry, valid));
                    }
                } else if (entry != null && parts.isAhead(entry, row)) {
                    whole(entry).ifPresent(ahead -> rows.writes.save(ahead, Wait.NOT_AT_ALL));
                    noteResting(List.of(entry));
                } else if (entry == null ? parts.needsEntry(row) : !ChildRecord.same(entry, row)) {
                    changes.add(
                            row.unreadable()
                                    ? map.put(row.name(), entry, row)
                                    : parts.hints().publishOnce(entry, row));
                }
            }
            MapWrites.awaitAll(changes);
            written.addAndGet(changes.size());
            return true;
        });
        return written.get();
    }
}
