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
 * Writes and reads the basic values in the formats of records. Stores keep these formats on disk, so a change needs a
 * new version of {@link RecordFormat}. Requests between nodes contain specs and failures in the same formats.
 */
final class WireValues {

    /** The length of null. One is added to each length that is written, so that none is negative. */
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
        T read(Input in) throws IOException;
    }

    /** Writes seven bits in each byte, the lowest first. The eighth bit says that another byte follows. */
    static void writeNumber(long number, DataOutput out) throws IOException {
        long rest = number;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            out.writeByte((int) rest | 0x80);
        }
        out.writeByte((int) rest);
    }

    static <T> void writeAll(Collection<T> values, Writer<T> writer, DataOutput out) throws IOException {
        writeNumber(values.size(), out);
        for (T value : values) {
            writer.write(value, out);
        }
    }

    static void writeBytes(byte @Nullable [] bytes, DataOutput out) throws IOException {
        writeNumber((bytes == null ? ABSENT : bytes.length) + 1, out);
        if (bytes != null) {
            out.write(bytes);
        }
    }

    static void writeText(@Nullable String text, DataOutput out) throws IOException {
        writeBytes(text == null ? null : text.getBytes(StandardCharsets.UTF_8), out);
    }

    static void writeId(UUID id, DataOutput out) throws IOException {
        out.writeLong(id.getMostSignificantBits());
        out.writeLong(id.getLeastSignificantBits());
    }

    /** Lets all children with the usual value share one object. */
    static <T> T shared(T usual, T read) {
        return usual.equals(read) ? usual : read;
    }

    /**
     * Reads what the methods above have written.
     *
     * @param version the version of the {@link RecordFormat}
     */
    record Input(DataInput data, byte version) {

        Input(DataInput data) {
            this(data, RecordFormat.VERSION);
        }

        /** Whether each number takes four or eight bytes. */
        private boolean fixedWidth() {
            return version == RecordFormat.FIXED_WIDTH || version == RecordFormat.EARLIEST;
        }

        /** Reads the name of an exception's class. Those of this library have moved since the earliest format. */
        String readExceptionName() throws IOException {
            String name = requireText();
            return version == RecordFormat.EARLIEST
                    ? name.replaceFirst("^(io\\.github\\.distributedsupervisor\\.)(\\w+Exception)$", "$1exception.$2")
                    : name;
        }

        long readLong() throws IOException {
            if (fixedWidth()) {
                return data.readLong();
            }
            long number = 0;
            for (int shift = 0; shift < Long.SIZE; shift += 7) {
                byte next = data.readByte();
                number |= (next & 0x7FL) << shift;
                if (next >= 0) {
                    return number;
                }
            }
            throw new IOException("damaged record: a number has no end");
        }

        int readInt() throws IOException {
            long number = fixedWidth() ? data.readInt() : readLong();
            if (number != (int) number) {
                throw new IOException("damaged record: invalid number " + number);
            }
            return (int) number;
        }

        byte readByte() throws IOException {
            return data.readByte();
        }

        boolean readBoolean() throws IOException {
            return data.readBoolean();
        }

        <T> List<T> readAll(Reader<T> reader) throws IOException {
            int count = readInt();
            if (count == 0) {
                return List.of();
            }
            List<T> values = new ArrayList<>();
            for (int left = count; left > 0; left--) {
                values.add(reader.read(this));
            }
            return values;
        }

        byte @Nullable [] readBytes() throws IOException {
            int length = fixedWidth() ? readInt() : readInt() - 1;
            if (length == ABSENT) {
                return null;
            }
            boolean tooLong = data instanceof InputStream rest && length > rest.available();
            if (length < 0 || tooLong || length > LARGEST) {
                throw new IOException("damaged record: invalid length " + length);
            }
            byte[] bytes = new byte[length];
            data.readFully(bytes);
            return bytes;
        }

        @Nullable
        String readText() throws IOException {
            byte[] bytes = readBytes();
            return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
        }

        String requireText() throws IOException {
            return Objects.requireNonNull(readText());
        }

        UUID readId() throws IOException {
            return new UUID(data.readLong(), data.readLong());
        }
    }
}
