package io.github.distributedsupervisor.internal.records;

import com.hazelcast.map.IMap;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.Predicates;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads many records from the grid at once. Blocks. An unreadable record is returned as a placeholder in phase {@link
 * Phase#UNREADABLE}.
 */
final class ManyRecords {

    /** Without a value type, because anyone who can reach the cluster can store any value. */
    private final IMap<String, Object> map;

    ManyRecords(IMap<String, RecordValue> map) {
        this.map = untyped(map);
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the type of each value is checked before it is used
    private static IMap<String, Object> untyped(IMap<String, RecordValue> map) {
        return (IMap) map;
    }

    List<ChildRecord> where(Predicate<String, ?> condition) {
        List<ChildRecord> records = new ArrayList<>();
        boolean complete = true;
        for (Iterator<Object> values = map.values(untyped(condition)).iterator(); values.hasNext(); ) {
            ChildRecord record = RecordValue.read("", values::next);
            if (record != null && !record.name().isEmpty()) {
                records.add(record);
            } else {
                complete = false; // unreadable: its name is known only from its key
            }
        }
        if (!complete) {
            Set<String> others = names(condition);
            records.forEach(record -> others.remove(record.name()));
            addEach(others, records);
        }
        return records;
    }

    /** @param partitionKeys one key from each of these partitions */
    List<ChildRecord> inPartitions(Set<Object> partitionKeys) {
        return partitionKeys.isEmpty()
                ? List.of()
                : where(Predicates.multiPartitionPredicate(partitionKeys, Predicates.alwaysTrue()));
    }

    List<ChildRecord> named(Set<String> names) {
        List<ChildRecord> records = new ArrayList<>();
        try {
            for (Map.Entry<String, Object> entry : map.getAll(names).entrySet()) {
                ChildRecord record = RecordValue.read(entry);
                if (record != null) {
                    records.add(record);
                }
            }
        } catch (HazelcastSerializationException e) {
            records.clear();
            addEach(names, records);
        }
        return records;
    }

    private void addEach(Set<String> names, List<ChildRecord> records) {
        for (String name : names) {
            ChildRecord record = RecordValue.read(name, () -> map.get(name));
            if (record != null) {
                records.add(record);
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
