package io.github.distributedsupervisor.internal.records;

import com.hazelcast.cluster.Member;
import com.hazelcast.map.IMap;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.partition.Partition;
import com.hazelcast.partition.PartitionService;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.Predicates;
import io.github.distributedsupervisor.internal.support.Portions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads many records from the grid at once. Blocks. An unreadable record is returned as a placeholder in phase {@link
 * Phase#UNREADABLE}. A large record is returned as an outline, and only a few of them are whole at a time.
 */
final class ManyRecords {

    private static final int NAMES_AT_ONCE = 128;

    /** Without a value type, because anyone who can reach the cluster can store any value. */
    private final IMap<String, Object> map;

    private final PartitionService partitions;

    /** The bytes of the largest record that was read so far. */
    private final AtomicInteger largest = new AtomicInteger();

    ManyRecords(IMap<String, RecordValue> map, PartitionService partitions) {
        this.partitions = partitions;
        this.map = untyped(map);
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the type of each value is checked before it is used
    private static IMap<String, Object> untyped(IMap<String, RecordValue> map) {
        return (IMap) map;
    }

    /** Searches all records. */
    List<ChildRecord> where(Predicate<String, ?> condition) {
        return named(names(condition));
    }

    /** @param partitionKeys one key from each of these partitions */
    List<ChildRecord> inPartitions(Set<Object> partitionKeys) {
        Set<Object> here = new HashSet<>();
        SortedMap<Integer, Object> elsewhere = new TreeMap<>();
        for (Object key : partitionKeys) {
            Partition partition = partitions.getPartition(key);
            Member owner = partition.getOwner();
            if (owner != null && owner.localMember()) {
                here.add(key);
            } else {
                elsewhere.put(partition.getPartitionId(), key);
            }
        }
        List<ChildRecord> records = new ArrayList<>();
        if (!here.isEmpty()) { // Hazelcast copies a value of this member only when the iterator reaches it
            readPartitions(here, record -> records.add(outline(record)));
        }
        // With a few large records most partitions are empty, so the first portions say little about the next one.
        records.addAll(inPortions(elsewhere.values(), Portions.fitting(largest.get()), this::readPartitions));
        return records;
    }

    List<ChildRecord> named(Set<String> names) {
        return inPortions(names, Integer.MAX_VALUE, this::readByPartition);
    }

    /** One record with its state and arguments; null when there is none. */
    @Nullable
    ChildRecord whole(String name) {
        List<ChildRecord> found = new ArrayList<>();
        readNames(Set.of(name), found::add);
        return found.isEmpty() ? null : found.get(0);
    }

    private <K> List<ChildRecord> inPortions(
            Collection<K> keys, int most, BiConsumer<Set<K>, Consumer<ChildRecord>> reader) {
        List<ChildRecord> records = new ArrayList<>();
        Portions<K> portions = new Portions<>(keys, most);
        while (portions.hasNext()) {
            reader.accept(new HashSet<>(portions.next()), record -> {
                portions.count(record.bytes());
                records.add(outline(record));
            });
        }
        return records;
    }

    private ChildRecord outline(ChildRecord record) {
        largest.accumulateAndGet(record.bytes(), Math::max);
        return record.outline();
    }

    private void readPartitions(Set<Object> partitionKeys, Consumer<ChildRecord> receiver) {
        Predicate<String, Object> condition =
                Predicates.multiPartitionPredicate(partitionKeys, Predicates.alwaysTrue());
        List<String> read = new ArrayList<>();
        boolean complete = true;
        for (Iterator<Object> values = map.values(condition).iterator(); values.hasNext(); ) {
            ChildRecord record = RecordValue.read("", values::next);
            if (record != null && !record.name().isEmpty()) {
                read.add(record.name());
                receiver.accept(record);
            } else {
                complete = false; // unreadable: its name is known only from its key
            }
        }
        if (!complete) {
            Set<String> others = names(condition);
            read.forEach(others::remove);
            readEach(others, receiver);
        }
    }

    /** Each partition of a read goes through all its names, so a large read is divided by partitions. */
    private void readByPartition(Set<String> names, Consumer<ChildRecord> receiver) {
        int reads = 1 + names.size() / NAMES_AT_ONCE;
        names.stream()
                .collect(Collectors.groupingBy(
                        name -> partitions.getPartition(name).getPartitionId() % reads, Collectors.toSet()))
                .values()
                .forEach(some -> readNames(some, receiver));
    }

    private void readNames(Set<String> names, Consumer<ChildRecord> receiver) {
        Map<String, Object> values;
        try {
            values = map.getAll(names);
        } catch (HazelcastSerializationException e) {
            readEach(names, receiver);
            return;
        }
        for (Map.Entry<String, Object> entry : values.entrySet()) {
            ChildRecord record = RecordValue.read(entry);
            if (record != null) {
                receiver.accept(record);
            }
        }
    }

    private void readEach(Set<String> names, Consumer<ChildRecord> receiver) {
        for (String name : names) {
            ChildRecord record = RecordValue.read(name, () -> map.get(name));
            if (record != null) {
                receiver.accept(record);
            }
        }
    }

    /** The matching names. Keys that are not strings are ignored. */
    private Set<String> names(Predicate<String, ?> condition) {
        Set<String> names = new HashSet<>();
        for (Iterator<?> keys = map.keySet(untyped(condition)).iterator(); keys.hasNext(); ) {
            try {
                if (keys.next() instanceof String name) {
                    names.add(name);
                }
            } catch (HazelcastSerializationException e) {
                continue;
            }
        }
        return names;
    }

    @SuppressWarnings("unchecked") // the predicates check the type of a value before they use it
    private static Predicate<String, Object> untyped(Predicate<String, ?> condition) {
        return (Predicate<String, Object>) condition;
    }
}
