package io.github.distributedsupervisor.internal.records.memory;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.internal.group.Group;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Hosts;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RecordMerge;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.store.BatchStore.Version;
import io.github.distributedsupervisor.internal.store.GroupRecords;
import io.github.distributedsupervisor.internal.store.MapWrites;
import io.github.distributedsupervisor.internal.store.StoreReader;
import io.github.distributedsupervisor.internal.store.StoreSetup;
import io.github.distributedsupervisor.internal.store.StoreWrites;
import io.github.distributedsupervisor.internal.store.Wait;
import io.github.distributedsupervisor.internal.support.Portions;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the map with the store, some partitions at a time, and copies records in both directions. Only versions are
 * compared, so a state is read or written only where the two differ. Methods that throw an exception block, and throw it
 * when the store or the map does not answer.
 */
public class StoreSync implements GroupRecords {

    private static final int LOADED_AT_ONCE = 100;
    private static final int COMPARED_AT_ONCE = 5_000;
    private static final int PARTITIONS_AT_ONCE = 16;
    private static final int VERSIONS_AT_ONCE = 1_000;
    private static final int MOST_RELOADED = 500;

    /** A lost node may not have saved changes that are younger. */
    private static final long RECENTLY_MILLIS = 60_000;

    private final Registry map;
    private final StoreWrites writes;
    private final Time time;

    /** What happens where the map and the store differ. */
    public enum Rule {
        /**
         * Loads what the map lacks, and a later child in the place of a tombstone, which may come from an outdated backup.
         * Saves the records of children without a host; the others are saved by the nodes that claim them.
         */
        MAP_WINS,
        /** Brings both to the later change of each record, by the rules of a merge. Needs a {@code FencedStore}. */
        LATER_WINS,
        /** Saves each record that is ahead of its row, and loads nothing. */
        WRITE_BACK
    }

    public StoreSync(Registry map, StoreSetup setup) {
        this.map = map;
        this.time = setup.time();
        this.writes = new StoreWrites(
                setup, map::whole, map.localMember().getAddress().toString());
    }

    StoreWrites writes() {
        return writes;
    }

    /**
     * Compares partitions, and returns the number of records that were copied into the map.
     *
     * @param partitionKeys one key from each partition, in the order in which they are compared
     */
    public int compare(List<Object> partitionKeys, Rule rule, Hosts hosts) throws Exception {
        StoreReader reader = writes.reader();
        Map<String, Version> rows = reader.versions(); // first, so that the map is not behind only by chance
        Map<Integer, List<String>> names = rows.keySet().stream().collect(Collectors.groupingBy(map::partitionOf));
        int atOnce = Math.max(1, (int) ((long) partitionKeys.size() * COMPARED_AT_ONCE / (rows.size() + 1)));
        int copied = 0;
        for (int from = 0; from < partitionKeys.size(); from += atOnce) {
            List<Object> keys = partitionKeys.subList(from, Math.min(partitionKeys.size(), from + atOnce));
            Map<String, ChildRecord> records = new HashMap<>();
            for (ChildRecord record : map.inPartitions(new HashSet<>(keys))) {
                records.put(record.name(), record);
                if (isSaved(rule, record, rows.get(record.name()))) {
                    save(record);
                }
            }
            List<String> wanted = keys.stream()
                    .flatMap(key -> names.getOrDefault(map.partitionOf(key), List.of()).stream())
                    .filter(name -> isLoaded(rule, records.get(name), Objects.requireNonNull(rows.get(name))))
                    .sorted()
                    .collect(Collectors.toCollection(ArrayList::new));
            List<String> absent =
                    wanted.stream().filter(name -> !records.containsKey(name)).toList();
            if (!absent.isEmpty()) {
                wanted.removeAll(hosts.running(absent));
            }
            copied += load(
                    reader, wanted, stored -> copy(rule, records.get(stored.name()), rows.get(stored.name()), stored));
        }
        return copied;
    }

    private boolean isSaved(Rule rule, ChildRecord record, @Nullable Version row) {
        return !record.unreadable()
                && switch (rule) {
                    case MAP_WINS ->
                        record.host() == null
                                && (StoreReader.UNKNOWN.equals(row) ? mayBeUnsaved(record) : isAhead(record, row));
                    case LATER_WINS -> row == null; // otherwise the merge decides
                    case WRITE_BACK -> isAhead(record, row);
                };
    }

    private boolean mayBeUnsaved(ChildRecord record) {
        return writes.wasUnavailableRecently() || record.changedAt() > time.epochMillis() - RECENTLY_MILLIS;
    }

    private static boolean isAhead(ChildRecord record, @Nullable Version row) {
        return row == null || Version.of(record).isAfter(row);
    }

    private static boolean isLoaded(Rule rule, @Nullable ChildRecord record, Version row) {
        boolean differs =
                record == null || (!record.unreadable() && !Version.of(record).equals(row));
        return differs
                && switch (rule) {
                    case MAP_WINS -> record == null || !record.live();
                    case LATER_WINS -> true;
                    case WRITE_BACK -> false;
                };
    }

    /** Completes with whether the record in the map was replaced. */
    private CompletableFuture<Boolean> copy(
            Rule rule, @Nullable ChildRecord seen, @Nullable Version row, ChildRecord stored) {
        if (rule == Rule.MAP_WINS) {
            return seen == null || isLaterChild(stored, seen)
                    ? restore(seen, stored)
                    : CompletableFuture.completedFuture(false);
        }
        return stored.unreadable() && seen != null && isAhead(seen, row)
                ? CompletableFuture.completedFuture(false)
                : merge(null, stored); // a refusal returns the whole record of the map
    }

    /** When all nodes stop together, a temporary child can be on its way between two of them. It must not come back. */
    private CompletableFuture<Boolean> restore(@Nullable ChildRecord seen, ChildRecord stored) {
        if (stored.spec().restart() != Restart.TEMPORARY || stored.phase() != Phase.RELEASED || !stored.established()) {
            return put(seen, stored);
        }
        return put(seen, stored.removed(null, time.epochMillis()).withRevision(stored.revision() + 1));
    }

    private static boolean isLaterChild(ChildRecord stored, ChildRecord tombstone) {
        return stored.live()
                && !stored.unreadable()
                && stored.incarnation() > tombstone.incarnation()
                && !stored.startId().equals(tombstone.startId());
    }

    private CompletableFuture<Boolean> put(@Nullable ChildRecord expected, ChildRecord stored) {
        return map.put(stored.name(), expected, stored).thenApplyAsync(Outcome::applied, Runnable::run);
    }

    private CompletableFuture<Boolean> merge(@Nullable ChildRecord current, ChildRecord stored) {
        if (current != null && (current.unreadable() || ChildRecord.same(current, stored))) {
            return CompletableFuture.completedFuture(false);
        }
        ChildRecord winner = stored.unreadable() ? stored : RecordMerge.merge(current, stored, true);
        if (current != null && ChildRecord.same(current, winner)) {
            save(current);
            return CompletableFuture.completedFuture(false);
        }
        if (current != null
                && ChildRecord.same(winner, stored)
                && current.revision() >= stored.revision()
                && !stored.unreadable()) {
            // a replacement would raise its revision, and it would then look newer than later changes of its host
            return map.put(stored.name(), current, null)
                    .thenComposeAsync(
                            answer -> merge(answer.applied() ? null : answer.current(), stored), Runnable::run);
        }
        return map.put(stored.name(), current, winner)
                .thenComposeAsync(
                        answer -> {
                            ChildRecord found = answer.current();
                            if (!answer.applied()) {
                                return merge(found, stored);
                            }
                            if (found != null && !found.unreadable() && !ChildRecord.same(found, stored)) {
                                save(found);
                            }
                            return CompletableFuture.completedFuture(true);
                        },
                        Runnable::run);
    }

    private void save(ChildRecord record) {
        var unused = writes.save(record, Wait.NOT_AT_ALL);
    }

    /** Loads a few megabytes at a time. Returns for how many records the action has completed with true. */
    private static int load(
            StoreReader reader, Collection<String> names, Function<ChildRecord, CompletableFuture<Boolean>> action)
            throws Exception {
        int copied = 0;
        Portions<String> portions = new Portions<>(names, LOADED_AT_ONCE);
        while (portions.hasNext()) {
            List<CompletableFuture<Boolean>> copies = new ArrayList<>();
            for (ChildRecord stored : reader.load(portions.next()).values()) {
                portions.count(stored.bytes());
                copies.add(action.apply(stored));
            }
            for (CompletableFuture<Boolean> each : copies) {
                copied += Boolean.TRUE.equals(MapWrites.await(each)) ? 1 : 0;
            }
        }
        return copied;
    }

    void reloadUnreadable(List<ChildRecord> placeholders) throws Exception {
        Map<String, ChildRecord> withoutRow = new HashMap<>();
        placeholders.stream().limit(MOST_RELOADED).forEach(record -> withoutRow.put(record.name(), record));
        load(writes.reader(), List.copyOf(withoutRow.keySet()), stored -> {
            ChildRecord placeholder = withoutRow.remove(stored.name());
            return stored.unreadable() ? CompletableFuture.completedFuture(false) : put(placeholder, stored);
        });
        for (ChildRecord placeholder : withoutRow.values()) {
            MapWrites.await(map.put(placeholder.name(), placeholder, null));
        }
    }

    void writeBack(List<Object> partitionKeys) throws Exception {
        long losses = writes.losses().count();
        compare(partitionKeys, Rule.WRITE_BACK, Hosts.NONE);
        writes.losses().writtenBack(losses);
    }

    // ---- for the database mode

    @Override
    public int compare(Group list, List<Object> partitionKeys, Hosts hosts) throws Exception {
        return compare(partitionKeys, Rule.LATER_WINS, hosts);
    }

    @Override
    public void wentBack(Group list, String evidence) {
        writes.losses().found(evidence);
    }

    /** Like a comparison by {@link Rule#LATER_WINS}, but loads no record that the map does not have. */
    public void compareEntries(Collection<Object> partitionKeys) throws Exception {
        StoreReader reader = writes.reader();
        for (List<Object> keys : Portions.split(List.copyOf(partitionKeys), PARTITIONS_AT_ONCE)) {
            for (List<ChildRecord> entries : Portions.split(map.inPartitions(new HashSet<>(keys)), VERSIONS_AT_ONCE)) {
                Map<String, Version> rows =
                        reader.versions(entries.stream().map(ChildRecord::name).toList());
                List<String> different = new ArrayList<>();
                for (ChildRecord entry : entries) {
                    Version row = rows.get(entry.name());
                    if (isSaved(Rule.LATER_WINS, entry, row)) {
                        save(entry);
                    } else if (row != null && isLoaded(Rule.LATER_WINS, entry, row)) {
                        different.add(entry.name());
                    }
                }
                load(reader, different, stored -> merge(null, stored));
            }
        }
    }

    /** Completes when the store has decided about all records that wait for it now. */
    public CompletableFuture<?> flush() {
        return writes.flush();
    }

    @Override
    public boolean isMapEmpty(Set<Object> partitionKeys) {
        return map.inPartitions(partitionKeys).isEmpty();
    }

    @Override
    public void dropUnsaved(boolean listed) {
        writes.dropAll(listed);
    }

    @Override
    public void clearMap() {
        map.clear();
    }

    @Override
    public void takeOut(List<Object> partitionKeys, Consumer<ChildRecord> receiver) throws Exception {
        for (Object key : partitionKeys) {
            for (ChildRecord found : map.inPartitions(Set.of(key))) {
                ChildRecord record = found.isOutline() ? map.whole(found.name()) : found;
                if (record != null && !record.unreadable()) {
                    receiver.accept(record);
                    MapWrites.await(map.put(record.name(), record, null));
                }
            }
        }
    }

    @Override
    public void putBack(ChildRecord record) throws Exception {
        MapWrites.await(merge(null, record));
    }
}
