package io.github.distributedsupervisor.internal.records;

import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.partition.PartitionService;
import io.github.distributedsupervisor.internal.support.Portions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Copies records that exist only in the store into the grid. Needed after a restart of all nodes, or when all copies in
 * the grid were lost.
 */
final class GridRestore {

    private static final int CHUNK = 100;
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
            // keeps the revision, because a node that still runs the child compares it
            ChildRecord same = record.unreadable() ? record : record.withRevision(record.revision() - 1);
            put.add(submit(record.name(), new CompareAndSet(expected.apply(record), same)));
        }
        for (CompletableFuture<Outcome> each : put) {
            try {
                each.get(CHUNK_SECONDS, TimeUnit.SECONDS);
            } catch (ExecutionException e) {
                // a record on a member without this library can be left out, because its child could not start anyway
                if (!RegistrySerialization.isOfForeignMember(e)) {
                    throw e;
                }
            }
        }
    }

    private CompletableFuture<Outcome> submit(String name, EntryProcessor<String, RecordValue, Outcome> processor) {
        return map.<Outcome>submitToKey(name, processor).toCompletableFuture();
    }

    private int partitionOf(Object key) {
        return partitions.getPartition(key).getPartitionId();
    }
}
