package io.github.distributedsupervisor.internal.records;

import com.hazelcast.map.EntryProcessor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/** Keeps records in memory. Changes them with the same entry processors as the Hazelcast map. */
public final class RegistryModel {

    private final ToIntFunction<String> partitionOf;
    private final Map<Integer, Map<String, RecordValue>> partitions = new HashMap<>();

    public RegistryModel(ToIntFunction<String> partitionOf) {
        this.partitionOf = partitionOf;
    }

    private Map<String, RecordValue> partition(int number) {
        return partitions.computeIfAbsent(number, absent -> new HashMap<>());
    }

    private Map<String, RecordValue> partitionWith(String name) {
        return partition(partitionOf.applyAsInt(name));
    }

    public ChildRecord read(String name) {
        RecordValue stored = partitionWith(name).get(name);
        return stored == null ? null : stored.content();
    }

    public List<ChildRecord> all() {
        Map<String, RecordValue> records = new TreeMap<>();
        partitions.values().forEach(records::putAll);
        List<ChildRecord> all = new ArrayList<>();
        records.values().forEach(stored -> all.add(stored.content()));
        return all;
    }

    /** Returns the value as the map stores it, or null. */
    public Object value(String name) {
        return partitionWith(name).get(name);
    }

    /** Runs a processor on a record, as the owner of its partition does. */
    @SuppressWarnings("unchecked")
    public Object process(String name, EntryProcessor<String, ?, ?> processor) {
        return ((EntryProcessor<String, RecordValue, ?>) processor).process(new MapEntry(partitionWith(name), name));
    }

    /** Replaces all records of a partition by those of the other model. */
    public void copy(RegistryModel other, int partition) {
        partitions.put(partition, new HashMap<>(other.partition(partition)));
    }

    public void clear(int partition) {
        partitions.remove(partition);
    }

    public void clear() {
        partitions.clear();
    }

    /**
     * Merges a record of the smaller side of a split into this model.
     *
     * @param raises false to keep a live record of the larger side unchanged, with its incarnation
     * @param keepsTombstones false to let a live record win over a removed one
     * @param keepsStarts false to ignore whether the child has run on the smaller side
     * @param keepsNewest false to let a live record of the larger side win over a newer one
     */
    public ChildRecord merge(
            ChildRecord merging, boolean raises, boolean keepsTombstones, boolean keepsStarts, boolean keepsNewest) {
        ChildRecord larger = read(merging.name());
        ChildRecord smaller = keepsStarts || larger == null ? merging : merging.withEstablished(larger.established());
        ChildRecord merged;
        if (!keepsTombstones && larger != null && larger.live() != smaller.live()) {
            merged = larger.live() ? larger : RecordMerge.merge(null, smaller);
        } else {
            merged = RecordMerge.merge(larger, smaller);
        }
        if (!keepsNewest && larger != null && larger.live() && merged.live() && merged.phase() != Phase.STOPPING) {
            merged = larger.numbered(merged.revision(), merged.changeId(), merged.incarnation());
        }
        if (!raises && larger != null && merged.live() && larger.live()) {
            merged = larger;
        }
        partitionWith(smaller.name()).put(smaller.name(), new RecordValue(merged));
        return merged;
    }

    /** The same when the rows own the children. */
    public ChildRecord mergeHint(ChildRecord merging) {
        partitionWith(merging.name())
                .put(merging.name(), new RecordValue(RecordMerge.ofHints(read(merging.name()), merging)));
        return read(merging.name());
    }

    /** A map entry. Setting its value to null removes it. */
    record MapEntry(Map<String, RecordValue> map, String name) implements Map.Entry<String, RecordValue> {
        @Override
        public String getKey() {
            return name;
        }

        @Override
        public RecordValue getValue() {
            return map.get(name);
        }

        @Override
        public RecordValue setValue(RecordValue value) {
            return value == null ? map.remove(name) : map.put(name, value);
        }
    }
}
