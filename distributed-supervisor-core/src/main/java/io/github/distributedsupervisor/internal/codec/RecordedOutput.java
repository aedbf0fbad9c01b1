package io.github.distributedsupervisor.internal.codec;

import java.io.IOException;
import java.io.ObjectOutput;
import java.io.ObjectOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps what an object passes to its stream, as values that can be compared. */
final class RecordedOutput extends ObjectOutputStream {

    private final List<@Nullable Object> values = new ArrayList<>();
    private boolean hasFields;

    RecordedOutput() throws IOException {}

    @Nullable
    Object[] values() {
        return values.toArray();
    }

    /** Whether the object has asked for its fields to be saved as they are. */
    boolean hasFields() {
        return hasFields;
    }

    @Override
    protected void writeObjectOverride(@Nullable Object value) {
        values.add(value);
    }

    @Override
    public void defaultWriteObject() {
        hasFields = true;
    }

    @Override
    public void write(byte[] bytes) {
        values.add(bytes.clone());
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
        values.add(Arrays.copyOfRange(bytes, from, from + length));
    }

    @Override
    public void write(int value) {
        values.add(value);
    }

    @Override
    public void writeUnshared(Object value) {
        values.add(value);
    }

    @Override
    public void writeBoolean(boolean value) {
        values.add(value);
    }

    @Override
    public void writeByte(int value) {
        values.add(value);
    }

    @Override
    public void writeShort(int value) {
        values.add(value);
    }

    @Override
    public void writeChar(int value) {
        values.add(value);
    }

    @Override
    public void writeInt(int value) {
        values.add(value);
    }

    @Override
    public void writeLong(long value) {
        values.add(value);
    }

    @Override
    public void writeFloat(float value) {
        values.add(value);
    }

    @Override
    public void writeDouble(double value) {
        values.add(value);
    }

    @Override
    public void writeBytes(String value) {
        values.add(value);
    }

    @Override
    public void writeChars(String value) {
        values.add(value);
    }

    @Override
    public void writeUTF(String value) {
        values.add(value);
    }

    @Override
    public void writeFields() {}

    @Override
    public void flush() {}

    @Override
    public void close() {}

    @Override
    public PutField putFields() {
        return new NamedValues();
    }

    private final class NamedValues extends PutField {

        @Override
        public void put(String name, boolean value) {
            values.add(value);
        }

        @Override
        public void put(String name, byte value) {
            values.add(value);
        }

        @Override
        public void put(String name, char value) {
            values.add(value);
        }

        @Override
        public void put(String name, short value) {
            values.add(value);
        }

        @Override
        public void put(String name, int value) {
            values.add(value);
        }

        @Override
        public void put(String name, long value) {
            values.add(value);
        }

        @Override
        public void put(String name, float value) {
            values.add(value);
        }

        @Override
        public void put(String name, double value) {
            values.add(value);
        }

        @Override
        public void put(String name, Object value) {
            values.add(value);
        }

        @SuppressWarnings("deprecation")
        @Override
        public void write(ObjectOutput out) {}
    }
}
