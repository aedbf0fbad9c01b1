package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.codec.Classes.Plan;
import io.github.distributedsupervisor.internal.codec.Layout.Member;
import java.io.Externalizable;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.apache.fory.collection.ObjectArray;
import org.apache.fory.context.ReadContext;
import org.apache.fory.memory.MemoryBuffer;
import org.apache.fory.meta.FieldInfo;
import org.apache.fory.resolver.TypeInfo;
import org.apache.fory.serializer.ReplaceResolveSerializer;
import org.apache.fory.serializer.Serializer;
import org.apache.fory.serializer.UnknownClass;
import org.apache.fory.serializer.collection.ChildContainerSerializers;
import org.apache.fory.serializer.collection.CollectionSerializers;
import org.apache.fory.serializer.collection.GuavaCollectionSerializers;
import org.apache.fory.serializer.collection.MapSerializers;
import org.jspecify.annotations.Nullable;

/** Lets Fory read one object of a class that serializes itself, and applies the rules for changed classes to it. */
final class SelfWritten {

    /** Fory's first byte of an object that {@code writeReplace} has replaced by one of another class. */
    private static final byte REPLACED = 1;

    private final int id;
    private final Plan plan;
    private final Layout layout;
    private final Changes changes;
    private final Copies copies;

    /** Whether Fory is about to call the constructor of a container, to which it then adds the saved elements. */
    private boolean awaitsContainer;

    private @Nullable String problem;

    /** By the parts that they replace; null until there is one. */
    private @Nullable Map<Object, StandIn> standIns;

    /** Whether Fory sets none of the object's fields. */
    private boolean setsNoFields;

    SelfWritten(int id, Plan plan, Changes changes, Copies copies) {
        this.copies = copies;
        this.id = id;
        this.plan = plan;
        this.layout = plan.mapping().layout;
        this.changes = changes;
    }

    /** Why the object that was read cannot be used; null when it can. */
    @Nullable
    String problem() {
        return problem;
    }

    Object read(ReadContext context) {
        try {
            TypeInfo type = context.getTypeResolver().readTypeInfo(context);
            MemoryBuffer buffer = context.getBuffer();
            boolean replaced = layout.hooks.writeReplace != null
                    && !Throwable.class.isAssignableFrom(layout.type)
                    && isReplacing(type.getSerializer())
                    && buffer.getByte(buffer.readerIndex()) == REPLACED;
            setsNoFields =
                    replaced || type.getSerializer().getClass().getEnclosingClass() == GuavaCollectionSerializers.class;
            // the bytes of a replaced object have none of its fields
            return replaced ? context.readNonRef(type) : readFields(context, type);
        } catch (Exception e) { // Fory throws checked ones too
            throw Failures.inside(layout.type, e);
        }
    }

    private static boolean isReplacing(Serializer<?> serializer) {
        return serializer instanceof ReplaceResolveSerializer
                || serializer instanceof CollectionSerializers.JDKCompatibleCollectionSerializer
                || serializer instanceof MapSerializers.JDKCompatibleMapSerializer;
    }

    private Object readFields(ReadContext context, TypeInfo type) {
        Mapping mapping = plan.mapping();
        boolean constructed = type.getSerializer() instanceof ChildContainerSerializers.ChildCollectionSerializer
                || type.getSerializer() instanceof ChildContainerSerializers.ChildMapSerializer;
        boolean external = Externalizable.class.isAssignableFrom(layout.type);
        String refusal = mapping.problemOfSelfWritten();
        if (refusal != null) {
            throw new Unfit(refusal);
        }
        if (!constructed && !external && !mapping.saved.className().equals(layout.type.getName())) {
            throw new Unfit(mapping.saved.className() + " serializes itself, so it cannot be renamed; keep the class");
        }
        int knownTypes = context.getMetaReadContext().readTypeInfos.size;
        awaitsContainer = constructed;
        Object value = context.readNonRef(type);
        Stream.of(mapping.losses).filter(Objects::nonNull).forEach(this::note);
        if (layout.type.isInstance(value)) {
            requireDeclaredTypes(value);
            noteMovedFields(context.getMetaReadContext().readTypeInfos, knownTypes);
            InitialValues initialValues = plan.initialValues();
            if (initialValues != null && !constructed && !external) {
                initialize(value, initialValues);
            }
        }
        return value;
    }

    /** Removes the elements that a constructor has added. If the original still had them, they are among the saved ones. */
    void created(int createdId, @Nullable Object object) {
        if (createdId != id || !awaitsContainer) {
            return;
        }
        awaitsContainer = false;
        try {
            if (object instanceof Collection<?> elements && !elements.isEmpty()) {
                elements.clear();
            } else if (object instanceof Map<?, ?> entries && !entries.isEmpty()) {
                entries.clear();
            }
        } catch (RuntimeException e) {
            // the class forbids it, and the writer's comparison has shown whether that changes the value
        }
    }

    /**
     * Takes over the problem of a part, so that {@code upgradeState} finds a {@code SavedObject} among the elements. Returns
     * false if the part might go into a field instead, whose type Fory does not check.
     */
    boolean takesPartWith(String problemOfPart) {
        problem = problem != null ? problem : problemOfPart;
        return (Collection.class.isAssignableFrom(layout.type) || Map.class.isAssignableFrom(layout.type))
                && layout.members.stream()
                        .allMatch(member -> !member.slot().isComposed() && Layout.isOfJdk(member.boxed()));
    }

    /**
     * What the object gets for a part that cannot be read, so that it goes on with the rest of its bytes. A generic class
     * may refuse null, but casts no element. Any other may cast the part, and Fory does not check the type of a field.
     */
    @Nullable
    Object insteadOf(Object part, String problemOfPart) {
        boolean sorts = SortedSet.class.isAssignableFrom(layout.type) || SortedMap.class.isAssignableFrom(layout.type);
        if (takesPartWith(problemOfPart) && !sorts) {
            return part;
        }
        standIns = standIns != null ? standIns : new IdentityHashMap<>();
        boolean generic = layout.type.getTypeParameters().length > 0;
        return generic && (setsNoFields || layout.members.stream().allMatch(SelfWritten::isSafeFromStandIn))
                ? standIns.computeIfAbsent(part, any -> new StandIn())
                : null;
    }

    private static boolean isSafeFromStandIn(Member member) {
        return member.boxed().isAssignableFrom(StandIn.class)
                || (!member.slot().isComposed() && Layout.isOfJdk(member.boxed()));
    }

    boolean hasStandIns() {
        return standIns != null;
    }

    private void note(Change change) {
        problem = problem != null ? problem : changes.refusalOf(change);
    }

    private void requireDeclaredTypes(Object value) {
        for (Member member : layout.members) {
            Object content = member.access().get(value);
            if (content != null && !member.boxed().isInstance(content)) {
                throw new Unfit("the field '" + member.slot().name() + "' of " + layout.type.getName()
                        + " cannot hold a " + content.getClass().getName());
            }
        }
    }

    /** Fory finds a field by the class that declares it, and skips one that has moved within the hierarchy. */
    private void noteMovedFields(ObjectArray<TypeInfo> types, int from) {
        for (int i = from; i < types.size; i++) {
            TypeInfo type = types.get(i);
            if (type != null
                    && type.getTypeDef() != null
                    && (type.getType().isAssignableFrom(layout.type)
                            || UnknownClass.class.isAssignableFrom(type.getType()))) {
                type.getTypeDef().getFieldsInfo().stream()
                        .filter(this::hasMoved)
                        .forEach(field -> note(new Change(
                                layout.type.getName() + " serializes itself, so its field '" + field.getFieldName()
                                        + "' loses its value unless " + field.getDefinedClass()
                                        + " declares it; move it back")));
            }
        }
    }

    private boolean hasMoved(FieldInfo saved) {
        List<String> owners = layout.members.stream()
                .map(Member::field)
                .filter(field -> field.getName().equals(saved.getFieldName()))
                .map(field -> field.getDeclaringClass().getName())
                .toList();
        return !owners.isEmpty()
                && !owners.contains(saved.getDefinedClass())
                && !saved.getDefinedClass().startsWith("java.");
    }

    /** Sets the new fields that {@code readObject} has left empty. The class expects such fields, so none is refused. */
    private void initialize(Object value, InitialValues initialValues) {
        Map<Member, @Nullable Object> saved = new HashMap<>();
        Stream.of(plan.mapping().targets)
                .filter(Objects::nonNull)
                .forEach(member -> saved.put(member, member.access().get(value)));
        initialValues.of(saved, copies, doubt -> {}).forEach((member, initial) -> {
            if (member.isEmptyIn(value)) {
                member.access().set(value, initial);
            }
        });
    }
}
