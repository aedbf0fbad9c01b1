package io.github.distributedsupervisor.internal.records;

import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import java.io.IOException;
import java.util.Map.Entry;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The value in the map: a {@link ChildRecord} in its {@link RecordFormat}. The map can also contain values that cannot
 * be read: records of a later version, or anything that someone who can reach the cluster has stored. Therefore always
 * use {@link #read}. It returns a placeholder for an unreadable value, so that the other records can still be read.
 */
final class RecordValue implements RegistrySerialization.Numbered {

    private @Nullable ChildRecord content;

    RecordValue() {}

    RecordValue(ChildRecord content) {
        this.content = content.requireWhole();
    }

    ChildRecord content() {
        return Objects.requireNonNull(content);
    }

    /** The record of an entry. Null when there is none, or when the key is not a string. */
    static @Nullable ChildRecord read(Entry<?, ?> entry) {
        return readEntry(entry::getKey, entry::getValue);
    }

    static @Nullable ChildRecord readEntry(Supplier<?> key, Supplier<? extends @Nullable Object> value) {
        try {
            return key.get() instanceof String name ? read(name, value) : null;
        } catch (HazelcastSerializationException e) {
            return null;
        }
    }

    /**
     * The record in a value of the map.
     *
     * @param name the key
     * @param value deserializes the value; returns null when there is none
     */
    static @Nullable ChildRecord read(String name, Supplier<? extends @Nullable Object> value) {
        Object found;
        try {
            found = value.get();
        } catch (HazelcastSerializationException | LinkageError e) { // its class is missing or incomplete on this node
            return unreadable(name, e.toString());
        }
        if (found == null) {
            return null;
        }
        if (!(found instanceof RecordValue stored)) {
            return unreadable(name, "the value is of " + found.getClass());
        }
        return stored.isComplete() ? stored.content() : ChildRecord.unreadable(name, stored.reason());
    }

    /** Checks a record that was received as a part of another object. Throws an exception when it cannot be read. */
    static @Nullable RecordValue complete(@Nullable RecordValue read) throws IOException {
        if (read != null && !read.isComplete()) {
            throw new IOException(read.reason());
        }
        return read;
    }

    /** False when the record is damaged or was written by a later version. It then has an empty name. */
    private boolean isComplete() {
        return !content().name().isEmpty();
    }

    private String reason() {
        return Objects.requireNonNull(content().history().lastFailure()).message();
    }

    static ChildRecord unreadable(String name, String why) {
        return ChildRecord.unreadable(
                name,
                "its record in the cluster cannot be read: " + why
                        + "; the record is not changed. To free the name, remove"
                        + " the entry from the Hazelcast map of the records");
    }

    @Override
    public int getClassId() {
        return RegistrySerialization.RECORD;
    }

    @Override
    public void writeData(ObjectDataOutput out) throws IOException {
        complete(this);
        RecordFormat.write(content(), out);
    }

    /**
     * Never throws an exception. Otherwise one unreadable record would prevent all others in the same answer from being
     * read.
     */
    @Override
    public void readData(ObjectDataInput in) {
        try {
            content = RecordFormat.read(in);
        } catch (IOException | RuntimeException e) {
            content = unreadable("", e.toString());
        }
    }
}
