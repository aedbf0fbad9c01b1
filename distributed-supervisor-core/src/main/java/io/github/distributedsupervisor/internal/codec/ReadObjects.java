package io.github.distributedsupervisor.internal.codec;

import java.util.ArrayList;
import java.util.List;
import org.apache.fory.Fory;
import org.apache.fory.context.RefReader;
import org.apache.fory.memory.MemoryBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The objects that were read so far, by their numbers, as Fory needs them. A value with a {@link Tag} is read by the
 * subclass and shown to Fory as one that was read before.
 */
abstract class ReadObjects implements RefReader {

    private static final int KEPT = 1_000;

    private List<@Nullable Object> objects = new ArrayList<>();
    /** The numbers of the objects that Fory has begun and not created yet. */
    private final List<Integer> begun = new ArrayList<>();

    private @Nullable Object last;

    /** Reads the value after a tag, or after {@link Fory#REF_FLAG}, inside an object that Fory reads. */
    abstract @Nullable Object readForFory(byte tag);

    /** Called as soon as an object exists, which can be before its parts are read. */
    abstract void created(int id, @Nullable Object object);

    static boolean isOwn(byte flag) {
        return flag > 0 || flag == Fory.REF_FLAG;
    }

    final int nextId() {
        objects.add(null);
        return objects.size() - 1;
    }

    @Override
    public final byte readRefOrNull(MemoryBuffer buffer) {
        byte flag = buffer.readByte();
        if (flag < Fory.NULL_FLAG) {
            throw new Unfit("the bytes are damaged");
        }
        last = isOwn(flag) ? readForFory(flag) : null;
        return isOwn(flag) ? Fory.REF_FLAG : flag;
    }

    @Override
    public final int tryPreserveRefId(MemoryBuffer buffer) {
        byte flag = readRefOrNull(buffer);
        return flag == Fory.REF_VALUE_FLAG ? preserveRefId() : flag;
    }

    @Override
    public final int preserveRefId() {
        return preserveRefId(nextId());
    }

    @Override
    public final int preserveRefId(int id) {
        begun.add(id);
        return id;
    }

    @Override
    public final int lastPreservedRefId() {
        return begun.isEmpty() ? -1 : begun.get(begun.size() - 1);
    }

    @Override
    public final boolean hasPreservedRefId() {
        return !begun.isEmpty();
    }

    @Override
    public final void reference(Object object) {
        if (!begun.isEmpty()) {
            int id = begun.remove(begun.size() - 1);
            if (id >= 0) {
                objects.set(id, object);
                created(id, object);
            }
        }
    }

    @Override
    public final void setReadRef(int id, @Nullable Object object) {
        if (id >= 0) {
            objects.set(id, object);
            created(id, object);
            if (lastPreservedRefId() == id) {
                begun.remove(begun.size() - 1);
            }
        }
    }

    @Override
    public final @Nullable Object getReadRef(int id) {
        return objects.get(id);
    }

    /** The object with a number; null when there is none. */
    final @Nullable Object find(int id) {
        return id >= 0 && id < objects.size() ? objects.get(id) : null;
    }

    @Override
    public final @Nullable Object getReadRef() {
        return last;
    }

    @Override
    public void reset() {
        if (objects.size() > KEPT) {
            objects = new ArrayList<>();
        }
        objects.clear();
        begun.clear();
        last = null;
    }
}
