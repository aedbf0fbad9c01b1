package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.internal.bridge.StoredChild;
import java.io.ByteArrayOutputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Encodes the successive records of one child, and its spec only when that has changed. Not thread-safe. */
public final class RecordEncoder {

    private @Nullable StoredSpec spec;
    private byte[] specBytes = {};

    /** Returns the same as {@link RecordFormat#toStored(ChildRecord)}. */
    public StoredChild toStored(ChildRecord record) {
        return RecordFormat.toStored(record, this::write);
    }

    private void write(StoredSpec next, DataOutput out) throws IOException {
        if (!next.equals(spec)) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            SpecFormat.write(next, new DataOutputStream(bytes));
            specBytes = bytes.toByteArray();
            spec = next;
        }
        out.write(specBytes);
    }
}
