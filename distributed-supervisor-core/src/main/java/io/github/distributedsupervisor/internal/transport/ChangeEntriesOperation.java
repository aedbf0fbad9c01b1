package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.impl.operation.MultipleEntryOperation;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import io.github.distributedsupervisor.internal.records.RegistrySerialization;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Changes several entries of one partition, each with its own processor. Unlike Hazelcast's operation for this, it
 * waits for the backups.
 */
final class ChangeEntriesOperation extends MultipleEntryOperation {

    ChangeEntriesOperation() {}

    ChangeEntriesOperation(String map, Set<Data> keys, Map<String, EntryProcessor<String, ?, ?>> changes) {
        super(map, keys, new ByKey(changes));
    }

    @Override
    public int getSyncBackupCount() {
        return mapContainer.getBackupCount();
    }

    @Override
    public int getAsyncBackupCount() {
        return mapContainer.getAsyncBackupCount();
    }

    @Override
    public int getFactoryId() {
        return RegistrySerialization.FACTORY_ID;
    }

    @Override
    public int getClassId() {
        return MessagingSerializerHook.CHANGE_ENTRIES;
    }

    /** Passes each entry to the processor for its key, on the owner and on the backups. */
    static final class ByKey
            implements EntryProcessor<String, Object, Object>, RegistrySerialization.Numbered, HazelcastInstanceAware {

        private final Map<String, EntryProcessor<String, ?, ?>> processors;

        ByKey(Map<String, EntryProcessor<String, ?, ?>> processors) {
            this.processors = processors;
        }

        @Override
        public void setHazelcastInstance(HazelcastInstance hazelcast) {
            for (EntryProcessor<String, ?, ?> processor : processors.values()) {
                if (processor instanceof HazelcastInstanceAware aware) {
                    aware.setHazelcastInstance(hazelcast);
                }
            }
        }

        @Override
        @SuppressWarnings("unchecked") // each processor was made for the map of this entry
        public @Nullable Object process(Map.Entry<String, Object> entry) {
            EntryProcessor<String, Object, ?> processor =
                    (EntryProcessor<String, Object, ?>) processors.get(entry.getKey());
            return processor == null ? null : processor.process(entry);
        }

        @Override
        public @Nullable ByKey getBackupProcessor() {
            Map<String, EntryProcessor<String, ?, ?>> backups = new HashMap<>();
            processors.forEach((key, processor) -> {
                EntryProcessor<String, ?, ?> backup = processor.getBackupProcessor();
                if (backup != null) {
                    backups.put(key, backup);
                }
            });
            return backups.isEmpty() ? null : new ByKey(backups);
        }

        @Override
        public int getClassId() {
            return MessagingSerializerHook.BY_KEY;
        }

        @Override
        public void writeData(ObjectDataOutput out) throws IOException {
            WireFormat.writeMap(out, processors, (processor, to) -> to.writeObject(processor));
        }

        @Override
        public void readData(ObjectDataInput in) throws IOException {
            processors.putAll(WireFormat.readMap(in, ObjectDataInput::readObject));
        }
    }
}
