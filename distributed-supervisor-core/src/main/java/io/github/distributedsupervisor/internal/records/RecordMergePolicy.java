package io.github.distributedsupervisor.internal.records;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.spi.merge.MergingEntry;
import com.hazelcast.spi.merge.SplitBrainMergePolicy;
import org.jspecify.annotations.Nullable;

/**
 * Lets Hazelcast merge records with {@link RecordMerge}. Hazelcast creates this class by its name and calls it on the
 * partition thread.
 */
public final class RecordMergePolicy
        implements SplitBrainMergePolicy<RecordValue, MergingEntry<String, RecordValue>, Object>,
                RegistrySerialization.Numbered,
                HazelcastInstanceAware {

    /** With the name of a map, a key in the context of a member while rows own its children. */
    static final String HINTS = "distributed-supervisor.hints";

    private transient @Nullable HazelcastInstance hazelcast;

    /** Called by Hazelcast. */
    public RecordMergePolicy() {}

    @Override
    public void setHazelcastInstance(HazelcastInstance hazelcastInstance) {
        this.hazelcast = hazelcastInstance;
    }

    @Override
    public Object merge(
            MergingEntry<String, RecordValue> merging, @Nullable MergingEntry<String, RecordValue> existing) {
        ChildRecord smaller = read(merging);
        ChildRecord larger = existing == null ? null : read(existing);
        if (smaller == null || smaller.unreadable() || (larger != null && larger.unreadable())) {
            return existing == null
                    ? merging.getRawValue()
                    : existing.getRawValue(); // unchanged, so that the merge of the other records continues
        }
        RegistryMap.changed(hazelcast, smaller.name());
        // Hazelcast does not tell the map, and another supervisor of this member may keep its records in memory
        if (hazelcast != null
                && RecordMerge.wasTaken(larger, smaller)
                && hazelcast.getUserContext().keySet().stream().anyMatch(key -> key.startsWith(HINTS))) {
            return new RecordValue(RecordMerge.ofHints(larger, smaller));
        }
        return new RecordValue(RecordMerge.merge(larger, smaller));
    }

    private static @Nullable ChildRecord read(MergingEntry<?, ?> entry) {
        return RecordValue.readEntry(entry::getKey, entry::getDeserializedValue);
    }

    @Override
    public int getClassId() {
        return RegistrySerialization.MERGE_POLICY;
    }

    @Override
    public void writeData(ObjectDataOutput out) {}

    @Override
    public void readData(ObjectDataInput in) {}
}
