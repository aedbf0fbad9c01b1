package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.codec.Layout.Member;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.fory.resolver.TypeResolver;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Finds today's class for a name or a {@link Shape} in the bytes. Only allowed classes are loaded. Any thread. */
final class Classes {

    private static final Logger LOG = LogText.logger(Classes.class);
    /** Limits the cache, because its keys come from the network. */
    private static final int MANY = 10_000;

    /**
     * How to read the objects of one shape.
     *
     * @param initialValues null unless the class has gained fields
     * @param kept null unless the class lacks fields that a state can keep
     */
    record Plan(
            Mapping mapping,
            @Nullable InitialValues initialValues,
            @Nullable KeptShape kept) {}

    final Renames renames;
    final Copies copies;

    private final AllowedTypes allowed;

    private final Map<String, Plan> plans = new ConcurrentHashMap<>();
    private final Map<String, Class<?>> loaded = new ConcurrentHashMap<>();
    private final Set<Class<?>> warned = ConcurrentHashMap.newKeySet();

    private final Set<Class<?>> read = ConcurrentHashMap.newKeySet();

    Classes(Renames renames, AllowedTypes allowed, Copies copies) {
        this.renames = renames;
        this.allowed = allowed;
        this.copies = copies;
    }

    /** Throws {@link Unfit} when the class is missing or not allowed. */
    Class<?> load(String savedName, TypeResolver resolver) {
        Class<?> known = loaded.get(savedName);
        if (known == null) {
            known = find(savedName, resolver);
            noteRead(known);
            if (loaded.size() < MANY) {
                loaded.put(savedName, known);
            }
        }
        return known;
    }

    void noteRead(Class<?> type) {
        read.add(type);
    }

    /** Whether some bytes have named this class. What was saved with it must be writable again. */
    boolean wasRead(Class<?> type) {
        return read.contains(type);
    }

    /** What {@link #load} has returned for a name; null when it has failed or was not asked. */
    @Nullable
    Class<?> loadedFor(String savedName) {
        return loaded.get(savedName);
    }

    private Class<?> find(String savedName, TypeResolver resolver) {
        String name = renames.nameOfToday(savedName);
        if (!allowed.allows(name)) {
            throw new Unfit(Refusals.ofClass(name));
        }
        try {
            return resolver.loadClass(name);
        } catch (IllegalStateException | LinkageError e) {
            throw new Unfit(
                    "this node does not have the class " + name
                            + (name.equals(savedName) ? "" : ", to which " + savedName + " is renamed")
                            + ". If the class is new, run the same version of the"
                            + " application on all nodes before you use it. If it was renamed or moved, add the line "
                            + savedName + "=<its new name> to " + Renames.FILE,
                    e,
                    false);
        }
    }

    /** Throws {@link Unfit} when the class is missing or not allowed. */
    Plan planFor(String shapeText, TypeResolver resolver) {
        Plan plan = plans.get(shapeText);
        if (plan == null) {
            Shape shape = Shape.parse(shapeText);
            Class<?> type = load(shape.className(), resolver);
            if (Layout.isOfJdk(type) || type.isArray() || Enum.class.isAssignableFrom(type)) {
                throw new Unfit(type.getName() + " was written as an object with fields, but is none");
            }
            Mapping mapping = new Mapping(shape, Layout.of(type), renames);
            plan = new Plan(
                    mapping,
                    mapping.added.isEmpty() || mapping.problem != null ? null : new InitialValues(mapping, copies),
                    KeptShape.of(mapping));
            if (plans.size() < MANY) {
                plans.put(shapeText, plan);
            }
        }
        return plan;
    }

    /**
     * Compares today's class with the fields that the earlier format has for it. Returns why its objects cannot be read;
     * null when they can.
     */
    @Nullable
    String problemOfEarlier(Shape saved, Class<?> type, Consumer<Change> losses) {
        Mapping mapping = new Mapping(saved, Layout.of(type), renames);
        Stream.of(mapping.losses).filter(Objects::nonNull).forEach(losses);
        String problem =
                mapping.problemWithoutFormerNames("it was written in the format of an earlier release; keep the"
                        + " old name until all records are converted");
        if (problem == null && !mapping.added.isEmpty() && !mapping.layout.hasPlainConstructor() && warned.add(type)) {
            mapping.added.forEach(member -> warnOfZero(type, member));
        }
        return problem;
    }

    private static void warnOfZero(Class<?> type, Member member) {
        LOG.warn(
                "{} was written without its field '{}', which is now {}. To give it another value, add a constructor"
                        + " without parameters that sets it",
                type.getName(),
                member.slot().name(),
                Types.zero(member.field().getType()));
    }
}
