package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.codec.Layout.Member;
import io.github.distributedsupervisor.internal.codec.Ways.Way;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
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
    private @Nullable Function<Object, @Nullable UnknownFields> kept;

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
    void write(Object value, MemoryBuffer buffer, Set<Class<?>> byFields, Purpose purpose) {
        durable = purpose.durable();
        kept = purpose.kept();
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
        if (kept != null && value instanceof Verbatim verbatim) {
            nesting.enter(id, verbatim.tag);
            writeVerbatim(buffer, verbatim);
            nesting.leave();
            return true;
        }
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
            writeObject(buffer, value, layout);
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

    private void writeObject(MemoryBuffer buffer, Object value, Layout layout) {
        UnknownFields unknown = kept == null ? null : kept.apply(value);
        if (unknown == null) {
            writeHead(buffer, Tag.OBJECT, layout.shapeText);
            for (Member member : layout.members) {
                writeField(value, member);
            }
            return;
        }
        writeHead(buffer, Tag.OBJECT, unknown.shape().text);
        for (KeptShape.Source source : unknown.shape().sources) {
            Member member = source.member();
            if (member != null) {
                writeField(value, member);
            } else {
                writeValue(source.slot().primitive(), unknown.values()[source.saved()]);
            }
        }
    }

    private void writeField(Object value, Member member) {
        try {
            writeValue(member.slot().primitive(), member.access().get(value));
        } catch (RuntimeException e) {
            throw located(e, member);
        }
    }

    private void writeValue(@Nullable Primitive primitive, @Nullable Object value) {
        if (primitive == null) {
            context.writeRef(value);
        } else {
            primitive.write(context, Objects.requireNonNull(value));
        }
    }

    private void writeVerbatim(MemoryBuffer buffer, Verbatim value) {
        if (value.incomplete) {
            throw new Unfit("it has a saved field that this node does not know, and whose value it cannot keep");
        }
        writeHead(buffer, value.tag, value.name);
        if (value.tag == Tag.CONSTANT) {
            writeValue(Primitive.TEXT, value.parts[0]);
        } else if (value.tag == Tag.JDK) {
            writeAll(buffer, value.parts);
        }
        if (value.elements != null) {
            writeAll(buffer, value.elements);
        }
        for (int i = 0; i < value.slots.size(); i++) {
            writeValue(value.slots.get(i).primitive(), value.parts[i]);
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
            writeValue(Primitive.at(i, kinds), values[i]);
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
        kept = null;
    }
}
