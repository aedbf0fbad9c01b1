package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.bridge.ApplicationClasses;
import io.github.distributedsupervisor.internal.codec.Layout.Member;
import io.github.distributedsupervisor.internal.support.DurableCodec;
import io.github.distributedsupervisor.internal.support.SavedClasses;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.fory.type.Descriptor;
import org.jspecify.annotations.Nullable;

/** Writes values in format 7. It also reads the earlier format, which consists of Fory's own bytes. */
public final class DefaultCodec implements StateCodec, SavedClasses, DurableCodec {

    /** The format in which values are written. */
    public static final int FORMAT = GraphCodec.FORMAT;

    /** Numbers with at most so many bits and decimal places are far below the limits of Fory. */
    private static final int USUAL_NUMBER = 1_000;

    private final ForyMessageCodec earlier;
    private final AllowedTypes allowed;
    private final GraphCodec graphs;
    private final DurableRules durable;
    private final Set<Class<?>> inspected = ConcurrentHashMap.newKeySet();
    private volatile SizeLimits limits = SizeLimits.NONE;

    /** Allows value types and collections of the JDK, and the classes in the given packages and their subpackages. */
    public DefaultCodec(ClassLoader loader, Set<String> packages) {
        this.earlier = new ForyMessageCodec(loader, packages);
        this.allowed = AllowedTypes.ofFormat7(packages);
        this.graphs = new GraphCodec(loader, allowed);
        this.durable = new DurableRules(graphs, allowed);
    }

    /** Makes the codec stop writing a value that exceeds the limits of its node. */
    public void limitTo(SizeLimits newLimits) {
        this.limits = newLimits;
    }

    /** Whether two values are equal by what is saved of them, whatever their {@code equals} says. */
    public boolean areSame(@Nullable Object one, @Nullable Object other) {
        return graphs.areSame(one, other);
    }

    /** What this codec allows, and how it reads classes that have changed. */
    public ApplicationClasses classesOf(ClassLoader loader) {
        Renames renames = graphs.classes().renames;
        return new ApplicationClasses(loader, allowed::allows, renames::nameOfToday, new LayoutVersions(renames));
    }

    @Override
    public List<String> formerNamesOf(String className) {
        return graphs.classes().renames.formerNamesOf(className);
    }

    @Override
    public List<String> formerNamesOf(Class<?> type, Field field) {
        return graphs.classes().renames.formerNamesOf(type, field.getName());
    }

    @Override
    public @Nullable Class<?> classOf(String savedName) {
        return graphs.classes().loadedFor(savedName);
    }

    /** Whether the value that begins at this position is in the earlier format. */
    public static boolean isEarlier(byte[] bytes, int start) {
        return start >= 0 && start < bytes.length && bytes[start] >= 0;
    }

    /** The same value in the newest format. Throws an exception when it cannot be read before or afterwards. */
    public byte[] converted(byte[] bytes) {
        if (!isEarlier(bytes, 0)) {
            return bytes;
        }
        byte[] newest = encodeNewest(Objects.requireNonNull(decode(bytes)), Purpose.MESSAGE);
        if (newest.length <= Math.max(limits.message(), limits.state())) { // the caller refuses a larger one
            decode(newest);
        }
        return newest;
    }

    @Override
    public byte[] encode(@Nullable Object value) {
        byte[] simple = SimpleValues.encode(value);
        return simple != null ? simple : encodeNewest(Objects.requireNonNull(value), Purpose.MESSAGE);
    }

    @Override
    public byte @Nullable [] encodeAndReadBack(Object state, Type expected, Predicate<byte[]> checked) {
        return encodeKeeping(state, expected, checked, null);
    }

    /** Like {@link #encodeAndReadBack}, and writes each object with the unknown fields that the function gives for it. */
    byte @Nullable [] encodeKeeping(
            Object state,
            Type expected,
            Predicate<byte[]> checked,
            @Nullable Function<Object, @Nullable UnknownFields> kept) {
        return Types.isSimple(state) ? null : encodeNewest(state, new Purpose(true, expected, checked, null, kept));
    }

    /** Like {@link #decodeLeniently}, but unknown fields are collected. The value is of no use if it has a problem. */
    Decoded decodeKeeping(byte[] bytes, Type expected, FoundFields found) {
        return Types.fitted(read(bytes, Changes.OF_STATE, found), expected);
    }

    Places placesIn(Object state) {
        return new Places(state, graphs.ways);
    }

    Copies copies() {
        return graphs;
    }

    @Override
    public byte[] encodeDurable(@Nullable Object[] arguments, List<Class<?>> ownClasses) {
        try {
            return encodeNewest(arguments, Purpose.ofDurable(durable.newCheck(ownClasses)));
        } catch (InvalidMessageException e) {
            throw new InvalidMessageException(Refusals.forDurable(String.valueOf(e.getMessage())), e.getCause());
        }
    }

    @Override
    public void allow(String packageName) {
        allowed.allow(packageName);
    }

    @Override
    public void checkEvent(Type event) {
        durable.checkEvent(event);
    }

    private byte[] encodeNewest(Object value, Purpose purpose) {
        return WriteLimit.apply(limits, () -> graphs.encode(value, purpose, limits));
    }

    @Override
    public void check(Object immutable) {
        if (!earlier.isAlwaysAllowed(immutable.getClass())
                || isLongNumber(immutable)
                || tryConstructors(immutable, Nesting.DEEPEST) < 0) {
            encode(immutable);
        }
    }

    /** Fory has limits of its own for the length and the scale of a number. */
    private static boolean isLongNumber(Object value) {
        return value instanceof BigDecimal decimal
                ? Math.abs((long) decimal.scale()) > USUAL_NUMBER || isLongNumber(decimal.unscaledValue())
                : value instanceof BigInteger number && number.bitLength() > USUAL_NUMBER;
    }

    /**
     * Checks that each record in an immutable value keeps its components when it is made again. Much faster than a copy.
     *
     * @param most how many records may be tried, because one that is shared is met once on each path
     * @return how many of these are left; negative when only a copy can tell
     */
    private static int tryConstructors(@Nullable Object immutable, int most) {
        if (!(immutable instanceof Record)) {
            return most;
        }
        Layout layout = Layout.of(immutable.getClass());
        int left = most - 1;
        for (Member member : layout.members) {
            if (left >= 0 && member.slot().isComposed()) {
                left = tryConstructors(member.access().get(immutable), left);
            }
        }
        return left < 0 || (layout.readingRunsCode && !ObjectBuilder.rebuildsEqual(layout, immutable)) ? -1 : left;
    }

    @Override
    public @Nullable Object decode(byte[] bytes) {
        Decoded decoded = read(bytes, Changes.OF_MESSAGE, null);
        if (decoded.problem() != null) {
            throw new InvalidMessageException("cannot decode a message: " + decoded.problem(), null);
        }
        return decoded.value();
    }

    @Override
    public Decoded decodeLeniently(byte[] bytes, Type expected) {
        return Types.fitted(read(bytes, Changes.OF_STATE, null), expected);
    }

    private Decoded read(byte[] bytes, Changes changes, @Nullable FoundFields found) {
        return bytes.length > 0 && bytes[0] == GraphCodec.MARK
                ? graphs.decode(bytes, changes, found)
                : decodeEarlier(bytes, changes);
    }

    private Decoded decodeEarlier(byte[] bytes, Changes changes) {
        List<String> problems = new ArrayList<>();
        Object value = earlier.decode(bytes, (type, fields) -> checkEarlier(type, fields, problems, changes));
        DeclaredTypes.require(value);
        return new Decoded(value, problems.isEmpty() ? null : problems.get(0));
    }

    /** Fory gives a renamed field no value, and does not say so. */
    private void checkEarlier(Class<?> type, List<Descriptor> fields, List<String> problems, Changes changes) {
        graphs.classes().noteRead(type);
        if (Layout.isOfJdk(type) || type.isArray() || type.isEnum() || Layout.writesItself(type)) {
            return;
        }
        List<Shape.Slot> slots = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Descriptor field : fields) {
            String name = field.getField() != null ? field.getField().getName() : field.getName();
            slots.add(Shape.Slot.of(Layout.uniqueName(name, names), field.getRawType(), field.getRawType(), List.of()));
        }
        List<Change> losses = new ArrayList<>();
        String problem =
                graphs.classes().problemOfEarlier(new Shape(type.getName(), List.of(), slots), type, losses::add);
        for (Change loss : losses) {
            problem = problem != null ? problem : changes.refusalOf(loss);
        }
        if (problem != null) {
            problems.add(problem);
        }
    }

    @Override
    public @Nullable String inspectOnce(Stateful<?> child) {
        if (!inspected.add(child.getClass())) {
            return null;
        }
        StateInspection inspection = new StateInspection(graphs.ways, type -> null);
        String problem = inspection.problemOf(CapturedState.typeOf(child));
        if (problem != null || !inspection.isInconclusive()) {
            return problem;
        }
        Object state;
        try {
            state = child.captureState();
        } catch (RuntimeException e) {
            return null; // it may have no state before its first message
        }
        try {
            byte[] bytes = encode(state);
            if (bytes.length <= limits.state()) { // a larger one is refused when it is saved
                decode(bytes);
            }
            return null;
        } catch (InvalidMessageException e) {
            return e.getMessage();
        }
    }
}
