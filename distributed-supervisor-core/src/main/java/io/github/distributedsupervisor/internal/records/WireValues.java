package io.github.distributedsupervisor.internal.records;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the basic values in the formats of records. Stores keep these formats on disk, so never change them.
 */
final class WireValues {

    private static final int ABSENT = -1;
    /** The largest accepted length. A damaged length above this could use up the memory of the node. */
    private static final int LARGEST = 256 << 20;

    private WireValues() {}

    /** Writes a value. */
    interface Writer<T> {
        void write(T value, DataOutput out) throws IOException;
    }

    /** Reads the value that a {@link Writer} has written. */
    interface Reader<T> {
        T read(DataInput in) throws IOException;
    }

    static <T> void writeAll(Collection<T> values, Writer<T> writer, DataOutput out) throws IOException {
        out.writeInt(values.size());
        for (T value : values) {
            writer.write(value, out);
        }
    }

    static <T> List<T> readAll(DataInput in, Reader<T> reader) throws IOException {
        int count = in.readInt();
        if (count == 0) {
            return List.of();
        }
        List<T> values = new ArrayList<>();
        for (int left = count; left > 0; left--) {
            values.add(reader.read(in));
        }
        return values;
    }

    static void writeBytes(byte @Nullable [] bytes, DataOutput out) throws IOException {
        if (bytes == null) {
            out.writeInt(ABSENT);
        } else {
            out.writeInt(bytes.length);
            out.write(bytes);
        }
    }

    static byte @Nullable [] readBytes(DataInput in) throws IOException {
        int length = in.readInt();
        if (length == ABSENT) {
            return null;
        }
        boolean tooLong = in instanceof InputStream rest && length > rest.available();
        if (length < 0 || tooLong || length > LARGEST) {
            throw new IOException("damaged record: invalid length " + length);
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }

    static void writeText(@Nullable String text, DataOutput out) throws IOException {
        writeBytes(text == null ? null : text.getBytes(StandardCharsets.UTF_8), out);
    }

    static @Nullable String readText(DataInput in) throws IOException {
        byte[] bytes = readBytes(in);
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    static String requireText(DataInput in) throws IOException {
        return Objects.requireNonNull(readText(in));
    }

    static void writeId(UUID id, DataOutput out) throws IOException {
        out.writeLong(id.getMostSignificantBits());
        out.writeLong(id.getLeastSignificantBits());
    }

    static UUID readId(DataInput in) throws IOException {
        return new UUID(in.readLong(), in.readLong());
    }
}
