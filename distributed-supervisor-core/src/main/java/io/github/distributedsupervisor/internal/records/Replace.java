package io.github.distributedsupervisor.internal.records;

import com.hazelcast.map.EntryProcessor;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import java.io.IOException;
import java.util.Map.Entry;
import org.jspecify.annotations.Nullable;

/** Applies a {@link CompareAndSet} on a backup: sets the value that the owner of the record has set. */
final class Replace implements EntryProcessor<String, RecordValue, Outcome>, RegistrySerialization.Numbered {

    private @Nullable RecordValue value;

    Replace() {}

    Replace(@Nullable RecordValue value) {
        this.value = value;
    }

    @Override
    public @Nullable Outcome process(Entry<String, RecordValue> entry) {
        entry.setValue(value);
        return null;
    }

    @Override
    public int getClassId() {
        return RegistrySerialization.REPLACE;
    }

    @Override
    public void writeData(ObjectDataOutput out) throws IOException {
        out.writeObject(value);
    }

    @Override
    public void readData(ObjectDataInput in) throws IOException {
        value = RecordValue.complete(in.readObject());
    }
}
