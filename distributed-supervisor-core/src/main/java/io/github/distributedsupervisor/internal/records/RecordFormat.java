package io.github.distributedsupervisor.internal.records;

import static io.github.distributedsupervisor.internal.records.WireValues.writeBytes;
import static io.github.distributedsupervisor.internal.records.WireValues.writeId;
import static io.github.distributedsupervisor.internal.records.WireValues.writeNumber;
import static io.github.distributedsupervisor.internal.records.WireValues.writeText;

import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.records.WireValues.Input;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;

/**
 * Reads and writes a {@link ChildRecord}, in the same format for the grid and for stores. The format begins with its
 * version. Stores keep records for a long time, so every new version must be able to read all earlier ones.
 */
public final class RecordFormat {

    /** The numbers up to 6 are used up, 7 is a format of values and 10 one of messages, so the next version is 11. */
    static final byte VERSION = 2;

    /** Like 2, for a record with receipts. An earlier release would take them for a state that it may discard. */
    static final byte WITH_RECEIPTS = 8;

    /** Like 8, for a child that follows its row. An earlier release would write its record back after a restore. */
    static final byte FOLLOWS_ROW = 9;
    /** Each number takes four or eight bytes. */
    static final byte FIXED_WIDTH = 1;
    /** Older than 1 and 2. It is 1 without planned runs, and names the library's exceptions in their first package. */
    static final byte EARLIEST = 4;

    private static final byte LAST_USED = 6;
    private static final Set<Byte> READABLE = Set.of(EARLIEST, FIXED_WIDTH, VERSION, WITH_RECEIPTS, FOLLOWS_ROW);

    /** Room for all that {@link ChildRecord#bytes} leaves out, so that a buffer with a large state need not grow. */
    private static final int SMALL_PARTS_BYTES = 512;

    private RecordFormat() {}

    public static byte[] toBytes(ChildRecord record) {
        return toBytes(record, SpecFormat::write);
    }

    private static byte[] toBytes(ChildRecord record, WireValues.Writer<StoredSpec> specs) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(record.bytes() + SMALL_PARTS_BYTES);
        try {
            write(record, specs, new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    public static StoredChild toStored(ChildRecord record) {
        return toStored(record, SpecFormat::write);
    }

    static StoredChild toStored(ChildRecord record, WireValues.Writer<StoredSpec> specs) {
        return new StoredChild(
                record.name(),
                record.spec().type(),
                record.phase().name(),
                !record.live(),
                record.incarnation(),
                record.revision(),
                toBytes(record.requireWhole(), specs),
                ReceiptEntries.unsaved(record.state(), record.host() == null));
    }

    public static boolean followsRow(StoredChild child) {
        return child.content().length > 0 && child.content()[0] == FOLLOWS_ROW;
    }

    public static ChildRecord fromBytes(byte[] bytes) throws IOException {
        return read(new DataInputStream(new ByteArrayInputStream(bytes)));
    }

    static void write(ChildRecord record, DataOutput out) throws IOException {
        write(record, SpecFormat::write, out);
    }

    private static void write(ChildRecord record, WireValues.Writer<StoredSpec> specs, DataOutput out)
            throws IOException {
        out.writeByte(record.followsRow() ? FOLLOWS_ROW : ReceiptFrame.isIn(record.state()) ? WITH_RECEIPTS : VERSION);
        specs.write(record.spec(), out);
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
        if (!READABLE.contains(version)) {
            throw new IOException("this node cannot read child records of format " + version
                    + (version > LAST_USED ? "; upgrade it" : ", which no release has written"));
        }
        Input in = new Input(data, version);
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
                in.readLong(),
                version == FOLLOWS_ROW);
    }
}
