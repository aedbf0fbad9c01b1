package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.codec.Layout.Member;
import io.github.distributedsupervisor.internal.codec.Ways.Way;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.apache.fory.Fory;
import org.apache.fory.context.MetaStringWriter;
import org.apache.fory.context.RefWriter;
import org.apache.fory.context.WriteContext;
import org.apache.fory.memory.MemoryBuffer;
import org.apache.fory.type.Generics;
import org.jspecify.annotations.Nullable;

/**
 * Writes a value and all that it refers to, each object once. Fory asks its {@link RefWriter} before each value whether
 * that is written already. This one then writes the values that have a {@link Tag}, and leaves the others to Fory. Used
 * by one thread at a time.
 */
final class GraphWriter implements RefWriter {

    private final Ways usualWays;
    private final Ways durableWays;
    private final WriteContext context;
    private final Nesting nesting = new Nesting();
    private final List<Object> viewed = new ArrayList<>();
    private final Numbers ids = new Numbers();
    /** Each name is one object, which its class, layout or form keeps. */
    private final Numbers names = new Numbers();

    private Set<Class<?>> unusedReplacers = Set.of();
    private boolean mayBeUnreadable;
    private boolean mayChange;
    private boolean mayLoseFields;
    private @Nullable DurableCheck durable;

    GraphWriter(Fory fory, Ways usualWays, Ways durableWays) {
        this.usualWays = usualWays;
        this.durableWays = durableWays;
        this.context = new WriteContext(
                fory.getConfig(), new Generics(), fory.getTypeResolver(), this, new MetaStringWriter());
    }

    /**
     * Writes a value. The writer knows its objects until {@link #finish}.
     *
     * @param byFields the classes whose {@code writeReplace} is left out
     */
    void write(Object value, MemoryBuffer buffer, Set<Class<?>> byFields, @Nullable DurableCheck check) {
        durable = check;
        unusedReplacers = byFields;
        context.prepare(buffer, null);
        context.writeRef(value);
        if (!viewed.isEmpty() && viewed.stream().anyMatch(map -> ids.of(map) >= 0)) {
            throw new Unfit("it contains a map and also a view of it, such as its keySet(), which would no longer"
                    + " follow the map; keep only the map, or copy the view");
        }
    }

    /** Whether the value has a cycle, or a class that serializes itself. */
    boolean mayBeUnreadable() {
        return mayBeUnreadable;
    }

    /** Whether the {@link DurableCheck} needs a copy. */
    boolean mayLoseFields() {
        return mayLoseFields;
    }

    private Ways ways() {
        return durable == null ? usualWays : durableWays;
    }

    boolean mayChange() {
        return mayChange;
    }

    /** The number of an object, which the reader gives its copy; -1 when it has none. */
    int idOf(Object written) {
        return ids.of(written);
    }

    void finish() {
        context.reset();
        context.getGenerics().reset(); // after a failure, Fory would apply them to the next value
    }

    @Override
    public boolean writeRefOrNull(MemoryBuffer buffer, @Nullable Object value) {
        if (value == null) {
            buffer.writeByte(Fory.NULL_FLAG);
            return true;
        }
        if (hasNoIdentity(value)) {
            buffer.writeByte(Fory.NOT_NULL_VALUE_FLAG);
            return false;
        }
        int earlier = ids.of(value);
        if (earlier >= 0) {
            mayBeUnreadable |= nesting.isUnfinished(earlier);
            buffer.writeByte(Fory.REF_FLAG);
            buffer.writeVarUInt32(earlier);
            return true;
        }
        int id = ids.add(value);
        mayLoseFields |= durable != null && durable.visit(value);
        Way way = ways().of(value.getClass());
        mayChange = mayChange || (way.mayChange() && !isProvenEqual(value, way));
        if (way.tag() == Ways.BY_FORY || (value instanceof Class<?> type && type.isPrimitive())) {
            buffer.writeByte(Fory.REF_VALUE_FLAG);
            return false;
        }
        nesting.enter(id, way.tag());
        writeTagged(buffer, value, way);
        nesting.leave();
        return true;
    }

    /** The constructor of a record of simple values can be tried on the original's, which is much cheaper than a read-back. */
    private static boolean isProvenEqual(Object value, Way way) {
        Layout layout = way.layout();
        if (layout == null || !layout.isRecord || way.renamed()) {
            return false;
        }
        for (Member member : layout.members) {
            Object content =
                    member.slot().primitive() != null ? null : member.access().get(value);
            if (content != null && !Types.isSimple(content)) {
                return false;
            }
        }
        return ObjectBuilder.rebuildsEqual(layout, value);
    }

    static boolean hasNoIdentity(Object value) {
        return value instanceof String
                || value instanceof UUID
                || value instanceof Instant
                || value instanceof Long
                || value instanceof Integer
                || value instanceof Boolean
                || value instanceof Double
                || value instanceof Float
                || value instanceof Short
                || value instanceof Byte
                || value instanceof Character;
    }

    private void writeTagged(MemoryBuffer buffer, Object value, Way way) {
        Layout layout = way.layout();
        if (value instanceof Class<?> type) {
            ways().requireAllowed(type);
            writeHead(buffer, Tag.CLASS, type.getName());
        } else if (layout == null) {
            writeJdk(buffer, value, Objects.requireNonNull(way.form()));
        } else if (value instanceof Enum<?>
                || (layout.members.isEmpty() && value == layout.constants.get(Layout.SINGLETON))) {
            writeHead(buffer, Tag.CONSTANT, layout.type.getName());
            context.writeString(value instanceof Enum<?> constant ? constant.name() : Layout.SINGLETON);
        } else if (way.tag() == Tag.OBJECT || isWrittenByFields(layout)) {
            writeHead(buffer, Tag.OBJECT, layout.shapeText);
            writeFields(value, layout);
        } else {
            writeHead(buffer, Tag.SELF_WRITTEN, layout.shapeText);
            mayBeUnreadable = true;
            try {
                context.writeNonRef(value);
            } catch (Exception e) { // Fory throws checked ones too
                throw Failures.inside(layout.type, e);
            }
        }
    }

    private boolean isWrittenByFields(Layout layout) {
        Class<?> replacer = layout.hooks.optionalReplacer();
        return replacer != null && unusedReplacers.contains(replacer);
    }

    private void writeJdk(MemoryBuffer buffer, Object value, JdkForm form) {
        writeHead(buffer, Tag.JDK, form.name());
        Object map = JdkForms.mapBehind(form, value);
        if (map != null) {
            viewed.add(map);
        }
        writeAll(buffer, form.parts().apply(value));
        if (form.filled()) {
            writeAll(buffer, JdkForm.elementsOf(value));
        }
    }

    private void writeFields(Object value, Layout layout) {
        for (Member member : layout.members) {
            try {
                Object content = member.access().get(value);
                Primitive primitive = member.slot().primitive();
                if (primitive != null) {
                    primitive.write(context, content);
                } else {
                    context.writeRef(content);
                }
            } catch (RuntimeException e) {
                throw located(e, member);
            }
        }
    }

    private static Unfit located(RuntimeException failure, Member member) {
        String field = member.field().getName();
        String type = member.field().getDeclaringClass().getName();
        if (member.field().isSynthetic() && field.startsWith("this$")) {
            return new Unfit(
                    type + " is an inner class, which contains the object around it; make the class static, or use a"
                            + " record",
                    failure,
                    true);
        }
        if (failure instanceof Unfit unfit && unfit.isLocated()) {
            return unfit;
        }
        String why = Failures.reasonOf(failure);
        return new Unfit(Refusals.inField(member.field().getDeclaringClass(), field, why), failure, true);
    }

    private void writeAll(MemoryBuffer buffer, @Nullable Object[] values) {
        buffer.writeVarUInt32(values.length);
        int kinds = Primitive.commonTo(values, 0) | (Primitive.commonTo(values, 1) << 4);
        if (values.length > 0) {
            buffer.writeByte(kinds);
        }
        for (int i = 0; i < values.length; i++) {
            Primitive primitive = Primitive.at(i, kinds);
            if (primitive == null) {
                context.writeRef(values[i]);
            } else {
                primitive.write(context, Objects.requireNonNull(values[i]));
            }
        }
    }

    /** Writes a name in full the first time, and afterwards its number. */
    private void writeHead(MemoryBuffer buffer, byte tag, String name) {
        buffer.writeByte(tag);
        int earlier = names.of(name);
        buffer.writeVarUInt32(earlier + 1);
        if (earlier < 0) {
            names.add(name);
            context.writeString(name);
        }
    }

    @Override
    public boolean writeRefValueFlag(MemoryBuffer buffer, Object value) {
        return !writeRefOrNull(buffer, value);
    }

    @Override
    public boolean writeNullFlag(MemoryBuffer buffer, @Nullable Object value) {
        return value == null && writeRefOrNull(buffer, null);
    }

    @Override
    public void replaceRef(Object original, Object replacement) {
        // the original keeps its own number, under which the reader puts what it has read
    }

    @Override
    public void reset() {
        ids.clear();
        names.clear();
        nesting.clear();
        viewed.clear();
        mayBeUnreadable = false;
        mayChange = false;
        mayLoseFields = false;
        durable = null;
    }
}
