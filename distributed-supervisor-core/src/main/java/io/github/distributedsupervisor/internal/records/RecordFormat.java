package io.github.distributedsupervisor.internal.records;

import static io.github.distributedsupervisor.internal.records.WireValues.writeBytes;
import static io.github.distributedsupervisor.internal.records.WireValues.writeId;
import static io.github.distributedsupervisor.internal.records.WireValues.writeNumber;
import static io.github.distributedsupervisor.internal.records.WireValues.writeText;

import io.github.distributedsupervisor.internal.records.WireValues.Input;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Reads and writes a {@link ChildRecord}, in the same format for the grid and for stores. The format begins with its
 * version. Stores keep records for a long time, so every new version must be able to read all earlier ones.
 */
final class RecordFormat {

    private static final byte VERSION = 2;

    private RecordFormat() {}

    static byte[] toBytes(ChildRecord record) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            write(record, new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static ChildRecord fromBytes(byte[] bytes) throws IOException {
        return read(new DataInputStream(new ByteArrayInputStream(bytes)));
    }

    static void write(ChildRecord record, DataOutput out) throws IOException {
        out.writeByte(VERSION);
        SpecFormat.write(record.spec(), out);
        writeNumber(record.revision(), out);
        writeId(record.changeId(), out);
        out.writeByte(record.phase().ordinal());
        writeText(record.host(), out);
        writeText(record.target(), out);
        writeNumber(record.incarnation(), out);
        writeId(record.startId(), out);
        out.writeBoolean(record.established());
        writeBytes(record.state(), out);
        FailureFormat.write(record.history(), out);
        writeNumber(record.changedAt(), out);
    }

    static ChildRecord read(DataInput data) throws IOException {
        byte version = data.readByte();
        if (version < 1 || version > VERSION) {
            throw new IOException("this node cannot read child records of format " + version + "; upgrade it");
        }
        Input in = new Input(data, version == 1);
        return new ChildRecord(
                SpecFormat.read(in),
                in.readLong(),
                in.readId(),
                Phase.values()[in.readByte()],
                in.readText(),
                in.readText(),
                in.readLong(),
                in.readId(),
                in.readBoolean(),
                in.readBytes(),
                FailureFormat.readHistory(in),
                in.readLong());
    }
}
