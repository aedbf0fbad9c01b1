package io.github.distributedsupervisor.internal.records;

import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.partition.PartitionService;
import io.github.distributedsupervisor.internal.group.FencedStore.Version;
import io.github.distributedsupervisor.internal.support.Portions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Copies records that exist only in the store into the grid. Needed after a restart of all nodes, or when all copies in
 * the grid were lost. In the database mode, also replaces records of which the store has a later change.
 */
final class GridRestore {

    private static final int CHUNK = 100;
    private static final int COMPARED_AT_ONCE = 5_000;
    private static final Comparator<Version> ORDER =
            Comparator.comparingLong(Version::incarnation).thenComparingLong(Version::revision);
    private static final int MOST_RELOADED = 500;
    private static final long CHUNK_SECONDS = 60;

    private final PartitionService partitions;
    private final IMap<String, RecordValue> map;
    private final ManyRecords present;
    private final StoreReader store;

    GridRestore(PartitionService partitions, IMap<String, RecordValue> map, StoreReader store) {
        this.present = new ManyRecords(map, partitions);
        this.partitions = partitions;
        this.map = map;
        this.store = store;
    }

    /**
     * Copies the missing records of some partitions. Also replaces a tombstone by a later child with its name, because
     * the tombstone may come from a backup that has missed the start of that child. Blocks.
     *
     * @param partitionKeys one key from each of these partitions
     * @return the number of copied records
     */
    int run(Set<Object> partitionKeys) throws Exception {
        Map<String, ChildRecord> tombstones = new HashMap<>();
        Portions<String> portions = new Portions<>(missingOrRemoved(partitionKeys, tombstones), CHUNK);
        int copied = 0;
        while (portions.hasNext()) {
            Collection<ChildRecord> found = store.load(portions.next()).values();
            found.forEach(record -> portions.count(record.bytes()));
            found.removeIf(record -> !replaces(record, tombstones.get(record.name())));
            put(found, record -> tombstones.get(record.name()));
            copied += found.size();
        }
        return copied;
    }

    /**
     * The names in the store that have no record in the grid, or a tombstone.
     *
     * @param tombstones gets the tombstones of the grid
     */
    private List<String> missingOrRemoved(Set<Object> partitionKeys, Map<String, ChildRecord> tombstones) {
        Map<Integer, Set<String>> stored = store.names().stream()
                .collect(Collectors.groupingBy(this::partitionOf, Collectors.toCollection(HashSet::new)));
        List<String> result = new ArrayList<>();
        for (Object key : partitionKeys) { // one at a time, because there may be very many records
            Set<String> names = stored.get(partitionOf(key));
            if (names == null) {
                continue;
            }
            for (ChildRecord record : present.inPartitions(Set.of(key))) {
                if (!record.live()) {
                    tombstones.put(record.name(), record);
                } else {
                    names.remove(record.name());
                }
            }
            result.addAll(names);
        }
        return result;
    }

    private static boolean replaces(ChildRecord stored, @Nullable ChildRecord tombstone) {
        return tombstone == null
                || (stored.live()
                        && !stored.unreadable()
                        && stored.incarnation() > tombstone.incarnation()
                        && !stored.startId().equals(tombstone.startId()));
    }

    /**
     * Brings grid and store to the later change of each record, by the rules of a merge. Blocks.
     *
     * @param partitionKeys one key from each partition, in the order in which they are compared
     * @param save gets the records that the store lacks
     * @return the number of records that were copied into the grid
     */
    int compare(List<Object> partitionKeys, Consumer<ChildRecord> save) throws Exception {
        Map<String, Version> versions = store.versions(); // first, so that the grid is not behind only by chance
        Map<Integer, List<String>> stored =
                versions.keySet().stream().collect(Collectors.groupingBy(this::partitionOf));
        int atOnce = Math.max(1, (int) ((long) partitionKeys.size() * COMPARED_AT_ONCE / (versions.size() + 1)));
        int copied = 0;
        for (int from = 0; from < partitionKeys.size(); from += atOnce) {
            List<Object> keys = partitionKeys.subList(from, Math.min(partitionKeys.size(), from + atOnce));
            Set<String> differing = new TreeSet<>();
            keys.forEach(key -> differing.addAll(stored.getOrDefault(partitionOf(key), List.of())));
            Set<String> ahead = new HashSet<>();
            for (ChildRecord record : present.inPartitions(new HashSet<>(keys))) {
                Version version = versions.get(record.name());
                if (record.unreadable() || versionOf(record).equals(version)) {
                    differing.remove(record.name());
                } else if (version == null) {
                    save.accept(record);
                } else if (ORDER.compare(versionOf(record), version) > 0) {
                    ahead.add(record.name());
                }
            }
            copied += merge(differing, ahead, save);
        }
        return copied;
    }

    private static Version versionOf(ChildRecord record) {
        return new Version(record.incarnation(), record.revision(), !record.live());
    }

    /** @param ahead the names whose later change is in the grid, so that an unreadable row does not replace it */
    private int merge(Set<String> names, Set<String> ahead, Consumer<ChildRecord> save) throws Exception {
        int copied = 0;
        Portions<String> portions = new Portions<>(names, CHUNK);
        while (portions.hasNext()) {
            List<CompletableFuture<Boolean>> merged = new ArrayList<>();
            for (ChildRecord stored : store.load(portions.next()).values()) {
                portions.count(stored.bytes());
                if (!stored.unreadable() || !ahead.contains(stored.name())) {
                    merged.add(merge(null, stored, save)); // a refusal returns the whole record of the grid
                }
            }
            for (CompletableFuture<Boolean> each : merged) {
                copied += Boolean.TRUE.equals(await(each)) ? 1 : 0;
            }
        }
        return copied;
    }

    /** Completes with whether the record in the grid was replaced. */
    private CompletableFuture<Boolean> merge(
            @Nullable ChildRecord current, ChildRecord stored, Consumer<ChildRecord> save) {
        if (current != null && (current.unreadable() || ChildRecord.same(current, stored))) {
            return CompletableFuture.completedFuture(false);
        }
        ChildRecord winner = stored.unreadable() ? stored : RecordMerge.merge(current, stored, true);
        if (current != null && ChildRecord.same(current, winner)) {
            save.accept(current);
            return CompletableFuture.completedFuture(false);
        }
        if (current != null
                && ChildRecord.same(winner, stored)
                && current.revision() >= stored.revision()
                && !stored.unreadable()) {
            // a replacement would raise its revision, and it would then look newer than later changes of its host
            return submit(stored.name(), new CompareAndSet(current, null))
                    .thenComposeAsync(
                            answer -> merge(answer.applied() ? null : answer.current(), stored, save), Runnable::run);
        }
        CompareAndSet change = new CompareAndSet(current, keepingRevision(winner));
        return submit(stored.name(), change)
                .thenComposeAsync(
                        answer -> {
                            ChildRecord found = change.complete(answer).current();
                            if (!answer.applied()) {
                                return merge(found, stored, save);
                            }
                            if (found != null && !found.unreadable() && !ChildRecord.same(found, stored)) {
                                save.accept(found);
                            }
                            return CompletableFuture.completedFuture(true);
                        },
                        Runnable::run);
    }

    /**
     * Loads records again that could not be read, because someone may have repaired or deleted them in the store.
     * Blocks.
     *
     * @param placeholders their placeholders in the grid
     */
    void reloadUnreadable(List<ChildRecord> placeholders) throws Exception {
        Map<String, ChildRecord> expected = new HashMap<>();
        placeholders.stream().limit(MOST_RELOADED).forEach(record -> expected.put(record.name(), record));
        Portions<String> portions = new Portions<>(expected.keySet(), CHUNK);
        while (portions.hasNext()) {
            List<String> names = portions.next();
            Map<String, ChildRecord> found = store.load(names);
            found.values().forEach(record -> portions.count(record.bytes()));
            for (String name : names) {
                if (!found.containsKey(name)) {
                    submit(name, new CompareAndSet(expected.get(name), null)).get(CHUNK_SECONDS, TimeUnit.SECONDS);
                }
            }
            found.values().removeIf(ChildRecord::unreadable);
            put(found.values(), record -> expected.get(record.name()));
        }
    }

    /**
     * @param expected returns the record that a new one replaces in the grid; null if there must be none
     */
    private void put(Collection<ChildRecord> records, Function<ChildRecord, @Nullable ChildRecord> expected)
            throws Exception {
        List<CompletableFuture<Outcome>> put = new ArrayList<>();
        for (ChildRecord record : records) {
            put.add(submit(record.name(), new CompareAndSet(expected.apply(record), keepingRevision(record))));
        }
        for (CompletableFuture<Outcome> each : put) {
            await(each);
        }
    }

    /** A node that still runs the child compares the revision, so writing the record must not change it. */
    private static ChildRecord keepingRevision(ChildRecord record) {
        return record.unreadable() ? record : record.withRevision(record.revision() - 1);
    }

    private static <T> @Nullable T await(CompletableFuture<T> change) throws Exception {
        try {
            return change.get(CHUNK_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            // a record on a member without this library can be left out, because its child could not start anyway
            if (!RegistrySerialization.isOfForeignMember(e)) {
                throw e;
            }
            return null;
        }
    }

    private CompletableFuture<Outcome> submit(String name, EntryProcessor<String, RecordValue, Outcome> processor) {
        return map.<Outcome>submitToKey(name, processor).toCompletableFuture();
    }

    private int partitionOf(Object key) {
        return partitions.getPartition(key).getPartitionId();
    }
}
