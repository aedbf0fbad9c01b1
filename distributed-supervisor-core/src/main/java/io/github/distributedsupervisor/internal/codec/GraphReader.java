package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.SavedObject;
import io.github.distributedsupervisor.internal.codec.Classes.Plan;
import io.github.distributedsupervisor.internal.codec.Cycles.Later;
import io.github.distributedsupervisor.internal.codec.FoundFields.Within;
import io.github.distributedsupervisor.internal.codec.StateCodec.Decoded;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.SensitiveMarks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.fory.Fory;
import org.apache.fory.context.MetaStringReader;
import org.apache.fory.context.ReadContext;
import org.apache.fory.memory.MemoryBuffer;
import org.apache.fory.resolver.TypeResolver;
import org.apache.fory.type.Generics;
import org.jspecify.annotations.Nullable;

/**
 * Reads what {@link GraphWriter} has written. An object that today's classes cannot take becomes a {@link SavedObject}
 * with a problem, and so does each object that keeps it. A problem in a field that is dropped is dropped with it.
 *
 * <p>With {@link FoundFields}, a field that its class lacks is no problem, and {@link Verbatim} takes the place of
 * {@code SavedObject}. Used by one thread at a time.
 */
final class GraphReader extends ReadObjects {

    private final Classes classes;
    private final TypeResolver resolver;
    private final ReadContext context;
    private final List<String> names = new ArrayList<>();
    private final Nesting nesting = new Nesting();
    /** For each name, what it stands for once that was needed: a class or an {@link Unfit}, a plan or what is missing. */
    private final List<@Nullable Object> meanings = new ArrayList<>();
    /** Messages in a row often have the same class, and comparing its shape is faster than hashing it. */
    private String lastShape = "";

    private @Nullable Plan lastPlan;

    private IdentityHashMap<Object, String> problems = new IdentityHashMap<>(1);
    private @Nullable Cycles cycles;
    private @Nullable Changes changes;
    private @Nullable Copies copies;
    private @Nullable FoundFields found;

    /** The innermost object that Fory is reading. */
    private @Nullable SelfWritten selfWritten;

    /** Whether an object that serializes itself and lacks a part becomes a {@link SavedObject} without fields. */
    private final boolean standIns;

    /** Those that Fory has asked for, so that a missing one is the same object each time. */
    private final Map<String, Object> constants = new HashMap<>();

    /** The elements of lists that repeat one element. They need no memory until code of the application copies them. */
    private long repeated;
    /** How many references to unfinished objects were read. */
    private int backwards;

    GraphReader(Fory fory, Classes classes) {
        this.classes = classes;
        this.resolver = fory.getTypeResolver();
        this.standIns = fory.getConfig().deserializeUnknownClass();
        this.context = new ReadContext(
                fory.getConfig(), new Generics(), resolver, this, new MetaStringReader(resolver.getSharedRegistry()));
    }

    /** Reads a value. The reader knows its objects until {@link #finish}. */
    Decoded read(MemoryBuffer buffer, Changes refused, @Nullable FoundFields unknown) {
        changes = refused;
        found = unknown;
        if (unknown != null) {
            unknown.clear();
        }
        context.prepare(buffer, null, false);
        Object value = next();
        if (buffer.remaining() > 0) {
            throw new Unfit("the bytes are damaged");
        }
        if (cycles != null) {
            cycles.complete();
        }
        String problem = problemOf(value);
        problem = problem == null && unknown != null ? unknown.problem() : problem;
        // an array may hold the arguments of a method, whose parameters can be sensitive
        boolean isArray = !names.isEmpty() && names.get(0).equals(JdkForms.ARRAY);
        return new Decoded(value, problem != null && isArray ? MissingConstant.withoutName(problem) : problem);
    }

    /** Whether the reading has ended inside a class that serializes itself. */
    boolean failedInSelfWritten() {
        return selfWritten != null;
    }

    void finish() {
        context.reset();
    }

    private Copies copies() {
        copies = copies == null ? new SharedCopies(classes.copies) : copies;
        return copies;
    }

    private Changes changes() {
        return Objects.requireNonNull(changes);
    }

    @Override
    void created(int id, @Nullable Object object) {
        if (selfWritten != null) {
            selfWritten.created(id, object);
        }
    }

    /** Reads a value. It is a {@link Later} if that does not exist yet. */
    private @Nullable Object next() {
        MemoryBuffer buffer = context.getBuffer();
        byte flag = buffer.readByte();
        if (isOwn(flag)) {
            return readOwn(flag);
        }
        buffer.increaseReaderIndex(-1);
        return context.readRef();
    }

    private @Nullable Object next(@Nullable Primitive primitive) {
        return primitive == null ? next() : primitive.read(context);
    }

    @Override
    @Nullable
    Object readForFory(byte tag) {
        Object value = readOwn(tag);
        String problem = problemOf(value);
        if (value != null && problem != null && selfWritten != null && standIns) {
            return selfWritten.insteadOf(value, problem);
        }
        if (value instanceof Later
                || (problem != null && (selfWritten == null || !selfWritten.takesPartWith(problem)))) {
            throw problem != null ? new Unfit(problem) : Cycles.unbreakable("a class that serializes itself");
        }
        return value;
    }

    /** The constant that Fory has written by its name alone, or what takes its place. Only with {@link #standIns}. */
    @Nullable
    Object constantForFory(String className, String name) {
        Object value = constants.computeIfAbsent(
                className + "#" + name, key -> readConstant(className, load(className), name));
        String problem = problemOf(value);
        return problem == null ? value : Objects.requireNonNull(selfWritten).insteadOf(value, problem);
    }

    private @Nullable Object readOwn(byte tag) {
        if (tag == Fory.REF_FLAG) {
            return earlier(context.getBuffer().readVarUInt32());
        }
        int id = nextId();
        int number = readName();
        String name = names.get(number);
        nesting.enter(id, tag);
        Object value = switch (tag) {
            case Tag.OBJECT -> readObject(id, planOf(number));
            case Tag.CONSTANT -> readConstant(name, classOf(number), context.readString());
            case Tag.JDK -> readJdk(id, JdkForms.named(name));
            case Tag.CLASS -> classOf(number) instanceof Unfit missing ? missingClass(name, missing) : classOf(number);
            case Tag.SELF_WRITTEN -> readSelfWritten(id, name);
            default -> throw new Unfit("the bytes are damaged");
        };
        nesting.leave();
        setReadRef(id, value);
        return value;
    }

    private Object missingClass(String name, Unfit missing) {
        return withProblem(
                found != null ? Verbatim.ofClass(name) : new SavedObject(name, Map.of()),
                String.valueOf(missing.getMessage()));
    }

    private Object earlier(int id) {
        Object value = getReadRef(id);
        if (nesting.isUnfinished(id) || value == null) {
            backwards++;
            if (found != null && value != null && !(value instanceof Verbatim)) {
                found.seenUnfinished(id);
            }
            if (value != null && (Layout.isOfJdk(value.getClass()) || value instanceof Object[])) {
                cycles().lacksElements(value);
            }
        }
        return value == null ? new Later(id) : value;
    }

    /** Returns the position of the name in {@link #names}. */
    private int readName() {
        int number = context.getBuffer().readVarUInt32();
        if (number == 0) {
            names.add(context.readString());
            meanings.add(null);
        }
        return (number == 0 ? names.size() : number) - 1;
    }

    private Object classOf(int number) {
        Object meaning = meanings.get(number);
        if (!(meaning instanceof Class<?> || meaning instanceof Unfit)) {
            meaning = load(names.get(number));
            meanings.set(number, meaning);
        }
        return meaning;
    }

    /** Returns the class, or an {@link Unfit}. */
    private Object load(String className) {
        try {
            return classes.load(className, resolver);
        } catch (Unfit e) {
            return e;
        }
    }

    private Object planOf(int number) {
        Object meaning = meanings.get(number);
        if (!(meaning instanceof Plan || meaning instanceof Missing)) {
            String shape = names.get(number);
            try {
                lastPlan = lastPlan != null && shape.equals(lastShape) ? lastPlan : classes.planFor(shape, resolver);
                lastShape = shape;
                meaning = lastPlan;
            } catch (Unfit e) {
                meaning = new Missing(Shape.parse(shape), String.valueOf(e.getMessage()));
            }
            meanings.set(number, meaning);
        }
        return meaning;
    }

    private Object readConstant(String className, Object type, String name) {
        Object constant =
                type instanceof Class<?> known ? Layout.of(known).constants.get(name) : null;
        if (constant != null) {
            return constant;
        }
        Object unread =
                found != null ? Verbatim.ofConstant(className, name) : new SavedObject(className, Map.of("name", name));
        if (type instanceof Unfit missing) {
            return withProblem(unread, String.valueOf(missing.getMessage()));
        }
        // inside a class that serializes itself, the fields around the constant are not known
        boolean hidden = selfWritten != null || SensitiveMarks.isOn((Class<?>) type);
        return withProblem(
                unread, hidden ? MissingConstant.unnamed(className) : MissingConstant.named(className, name));
    }

    private Object readSelfWritten(int id, String shape) {
        Plan plan = classes.planFor(shape, resolver);
        SelfWritten outer = selfWritten;
        SelfWritten current = new SelfWritten(id, plan, changes(), copies());
        selfWritten = current;
        preserveRefId(id);
        Object value = current.read(context);
        selfWritten = outer;
        String problem = current.problem();
        if (problem != null && current.hasStandIns()) {
            return withProblem(new SavedObject(plan.mapping().saved.className(), null), problem);
        }
        return problem != null ? withProblem(value, problem) : singletonFor(value, plan.mapping().layout);
    }

    private Object singletonFor(Object copy, Layout layout) {
        Singleton singleton = layout.singleton;
        if (singleton == null) {
            return copy;
        }
        if (singleton.kind() == Singleton.Kind.KOTLIN_CONSTANT || classes.copies.areSame(singleton.instance(), copy)) {
            return singleton.instance();
        }
        String problem =
                singleton.kind() == Singleton.Kind.JAVA ? null : changes().refusalOf(singleton.changeOfCopy());
        return problem == null ? copy : withProblem(copy, problem);
    }

    private Object readObject(int id, Object plan) {
        if (plan instanceof Missing missing) {
            return readSaved(id, missing.shape(), missing.why());
        }
        Mapping mapping = ((Plan) plan).mapping();
        Singleton singleton = mapping.layout.singleton;
        if (singleton != null
                && singleton.kind() == Singleton.Kind.KOTLIN_CONSTANT
                && mapping.problem == null
                && Arrays.stream(mapping.losses).allMatch(Objects::isNull)) {
            mapping.saved.slots().forEach(slot -> next(slot.primitive())); // its constructor must not run again
            return singleton.instance();
        }
        return mapping.problem != null ? readSaved(id, mapping.saved, mapping.problem) : readFields(id, (Plan) plan);
    }

    private record Missing(Shape shape, String why) {}

    private Object readSaved(int id, Shape shape, String problem) {
        if (found != null) {
            Verbatim object = withProblem(
                    Verbatim.ofObject(shape, new Object[shape.slots().size()]), problem);
            setReadRef(id, object);
            for (int i = 0; i < object.parts.length; i++) {
                object.parts[i] = next(shape.slots().get(i).primitive());
            }
            return completed(id, object, problem);
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        SavedObject saved = saved(shape.className(), fields, problem);
        setReadRef(id, saved);
        for (Shape.Slot slot : shape.slots()) {
            put(fields, slot.name(), next(slot.primitive()));
        }
        return saved;
    }

    private void put(Map<String, @Nullable Object> fields, String name, @Nullable Object value) {
        fields.put(name, value);
        if (value instanceof Later later) {
            cycles().assign(later, object -> fields.put(name, object));
        }
    }

    private Object readFields(int id, Plan plan) {
        Mapping mapping = plan.mapping();
        ObjectBuilder builder = new ObjectBuilder(plan, this::cycles);
        setReadRef(id, builder.unfinished());
        int before = backwards;
        @Nullable Object[] values = new Object[mapping.targets.length];
        String problem = builder.problem();
        InitialValues initialValues = plan.initialValues();
        BitSet incomplete = initialValues == null ? null : new BitSet();
        boolean keeps = found != null && plan.kept() != null;
        for (int i = 0; i < values.length; i++) {
            Shape.Slot slot = mapping.saved.slots().get(i);
            int beforeField = backwards;
            Change loss = mapping.losses[i];
            values[i] = mapping.targets[i] != null ? next(slot.primitive()) : nextWithoutField(slot, loss != null);
            if (problem == null && mapping.targets[i] != null) {
                problem = builder.set(i, values[i], problemOf(values[i]));
            } else if (problem == null && loss != null && !(keeps && isWritable(values[i]))) {
                problem = changes().refusalOfLoss(loss, slot, values[i]);
            }
            if (incomplete != null) {
                incomplete.set(i, backwards != beforeField);
            }
        }
        if (repeated > 0 && (mapping.layout.readingRunsCode || initialValues != null)) {
            context.reserveGraphMemory(4 * repeated);
            repeated = 0;
        }
        if (problem == null && initialValues != null && incomplete != null) {
            builder.initialize(initialValues, incomplete, copies(), changes());
            problem = builder.problem();
        }
        Object built = problem == null ? builder.build(backwards != before) : null;
        if (built != null) {
            noteFields(built, plan, values);
            return singletonFor(built, mapping.layout);
        }
        problem = String.valueOf(problem != null ? problem : builder.problem());
        if (found != null) {
            return completed(id, Verbatim.ofObject(mapping.saved, values), problem);
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < values.length; i++) {
            put(fields, mapping.saved.slots().get(i).name(), values[i]);
        }
        return saved(mapping.saved.className(), fields, problem);
    }

    private @Nullable Object nextWithoutField(Shape.Slot slot, boolean unknown) {
        FoundFields fields = found;
        if (fields == null) {
            return next(slot.primitive());
        }
        Within outer = fields.enter(unknown ? Within.UNKNOWN_FIELD : Within.REMOVED_FIELD);
        Object value = next(slot.primitive());
        fields.leave(outer);
        return value;
    }

    private void noteFields(Object built, Plan plan, @Nullable Object[] values) {
        if (found == null) {
            return;
        }
        found.met(plan.mapping());
        KeptShape shape = plan.kept();
        if (shape != null) {
            for (int i = 0; i < values.length; i++) {
                values[i] = plan.mapping().losses[i] != null ? values[i] : null;
            }
            found.add(built, new UnknownFields(shape, values));
            resolveLater(values);
        }
    }

    /** Finishes a value whose parts are read. A part that refers back to it may have got a half-built object instead. */
    private Verbatim completed(int id, Verbatim value, String problem) {
        value.incomplete = Objects.requireNonNull(found).wasSeenUnfinished(id);
        for (@Nullable
        Object[] parts : List.of(value.parts, Objects.requireNonNullElse(value.elements, JdkForms.NONE))) {
            value.incomplete |= !Arrays.stream(parts).allMatch(this::isWritable);
            resolveLater(parts);
        }
        return withProblem(value, problem);
    }

    private boolean isWritable(@Nullable Object value) {
        return value instanceof Verbatim verbatim ? !verbatim.incomplete : problemOf(value) == null;
    }

    private void resolveLater(@Nullable Object[] values) {
        for (int i = 0; i < values.length; i++) {
            int position = i;
            if (values[i] instanceof Later later) {
                cycles().assign(later, object -> values[position] = object);
            }
        }
    }

    private Object readJdk(int id, JdkForm form) {
        int before = backwards;
        @Nullable Object[] parts = readAll();
        if (Arrays.stream(parts).anyMatch(Later.class::isInstance)) {
            throw Cycles.unbreakable("a value of the kind '" + form.name() + "'");
        }
        String problem = firstProblem(parts);
        if (!form.filled()) {
            repeated += JdkForms.repeatedBy(form, parts);
            Object value = made(form, parts, problem, backwards != before);
            String why = found == null ? null : problemOf(value);
            return why == null ? value : completed(id, Verbatim.ofJdk(form, parts, null), why);
        }
        if (form.name().equals(JdkForms.ARRAY)
                && parts[1] instanceof Integer length
                && length > context.getBuffer().remaining()) {
            throw new Unfit("the bytes are damaged");
        }
        context.reserveGraphMemory(JdkForms.bytesReservedBy(form, parts));
        Object container = problem == null ? form.make().apply(parts) : null;
        setReadRef(id, container);
        @Nullable Object[] elements = readAll();
        problem = problem != null ? problem : firstProblem(elements);
        if (problem == null && backwards != before) {
            cycles().fill(Objects.requireNonNull(container), elements);
        } else if (problem == null) {
            problem = fill(Objects.requireNonNull(container), elements);
        }
        if (problem == null) {
            return Objects.requireNonNull(container);
        }
        if (found != null) {
            return completed(id, Verbatim.ofJdk(form, parts, elements), problem);
        }
        Object plain = JdkForms.plain(form);
        if (backwards != before) {
            cycles().fill(plain, elements);
        } else {
            JdkForm.fill(plain, elements);
        }
        return withProblem(plain, problem);
    }

    private static @Nullable String fill(Object container, @Nullable Object[] elements) {
        String kind = container.getClass().getSimpleName();
        try {
            return JdkForm.fill(container, elements)
                    ? null
                    : "elements of a " + kind + " that were different are equal now; check their equals or compareTo,"
                            + " and the fields that these use";
        } catch (RuntimeException e) {
            return "a " + kind + " does not take its elements: " + FailureText.summaryOf(e);
        }
    }

    private Object made(JdkForm form, @Nullable Object[] parts, @Nullable String problem, boolean inCycle) {
        Object value;
        try {
            value = form.make().apply(parts);
        } catch (RuntimeException e) {
            if (problem != null && parts.length == 1) {
                return Objects.requireNonNull(parts[0]); // what a wrapper wraps
            }
            // not the text of the exception, which can show a value
            String why = "a value of the kind '" + form.name() + "' does not take its parts ("
                    + e.getClass().getName() + "); elements that were different may be equal now";
            return withProblem(new ArrayList<>(Arrays.asList(parts)), problem != null ? problem : why);
        }
        if (inCycle) {
            cycles().checkLater(value);
        }
        return problem == null ? value : withProblem(value, problem);
    }

    private @Nullable Object[] readAll() {
        int count = context.getBuffer().readVarUInt32();
        if (count < 0 || count > context.getBuffer().remaining()) {
            throw new Unfit("the bytes are damaged");
        }
        context.reserveGraphMemory(4L * count);
        @Nullable Object[] values = new Object[count];
        int kinds = count == 0 ? 0 : context.getBuffer().readByte();
        for (int i = 0; i < count; i++) {
            values[i] = next(Primitive.at(i, kinds));
        }
        return values;
    }

    private @Nullable String firstProblem(@Nullable Object[] values) {
        for (int i = 0; i < values.length && !problems.isEmpty(); i++) {
            if (problemOf(values[i]) != null) {
                return problemOf(values[i]);
            }
        }
        return null;
    }

    private @Nullable String problemOf(@Nullable Object value) {
        return value == null || problems.isEmpty() ? null : problems.get(value);
    }

    private SavedObject saved(String className, Map<String, @Nullable Object> fields, String problem) {
        return withProblem(new SavedObject(className, fields), problem);
    }

    private <T> T withProblem(T value, String problem) {
        problems.put(value, problem);
        return value;
    }

    private Cycles cycles() {
        if (cycles == null) {
            cycles = new Cycles(this::getReadRef);
        }
        return cycles;
    }

    @Override
    public void reset() {
        super.reset();
        names.clear();
        nesting.clear();
        meanings.clear();
        problems = problems.isEmpty() ? problems : new IdentityHashMap<>(1);
        cycles = null;
        backwards = 0;
        selfWritten = null;
        constants.clear();
        copies = null;
        found = null;
        repeated = 0;
    }
}
