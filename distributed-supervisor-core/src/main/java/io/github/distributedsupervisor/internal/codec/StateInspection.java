package io.github.distributedsupervisor.internal.codec;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Looks through the declared types of a state or event for one that cannot be saved, even while its field is empty. */
final class StateInspection {

    /** The interfaces and abstract classes of the JDK in these packages stand for something that runs or is open. */
    private static final List<String> NEVER_DATA = List.of(
            "java.io.",
            "java.net.",
            "java.nio.channels.",
            "java.nio.file.",
            "java.sql.",
            "javax.",
            "java.util.concurrent.",
            "java.util.stream.");

    private static final List<Class<?>> CONTAINERS = List.of(
            Iterable.class,
            Map.class,
            Map.Entry.class,
            Optional.class,
            AtomicReference.class,
            AtomicReferenceArray.class);

    private final Ways ways;
    private final Function<Class<?>, @Nullable String> furtherRule;
    private final Set<Type> seen = new HashSet<>();
    private boolean open;

    /** Takes a further rule, which returns the problem of a declared class, or null. */
    StateInspection(Ways ways, Function<Class<?>, @Nullable String> furtherRule) {
        this.furtherRule = furtherRule;
        this.ways = ways;
    }

    /** Whether a type was met that says too little, such as {@code Object}, so that only a real state can tell. */
    boolean isInconclusive() {
        return open;
    }

    /** Why a value of this type cannot be saved; null when nothing is known against it. */
    @Nullable
    String problemOf(Type type) {
        if (!seen.add(type)) {
            return null;
        }
        if (type instanceof ParameterizedType generic) {
            String problem = problemOf(generic.getRawType());
            return problem != null ? problem : problemOfArguments(generic);
        }
        if (type instanceof GenericArrayType array) {
            return problemOf(array.getGenericComponentType());
        }
        if (type instanceof WildcardType wildcard) {
            return problemOf(wildcard.getUpperBounds()[0]);
        }
        Class<?> raw = Types.raw(type);
        if (raw.isPrimitive() || raw == Void.class || raw.isArray()) {
            return raw.isArray() ? problemOf(raw.getComponentType()) : null;
        }
        String problem = type instanceof Class ? furtherRule.apply(raw) : null;
        if (problem != null) {
            return problem;
        }
        // it can have a comparator
        open |= Stream.of(
                        TreeSet.class,
                        TreeMap.class,
                        PriorityQueue.class,
                        PriorityBlockingQueue.class,
                        ConcurrentSkipListMap.class,
                        ConcurrentSkipListSet.class)
                .anyMatch(raw::isAssignableFrom);
        return raw == Object.class || (Modifier.isAbstract(raw.getModifiers()) && !raw.isEnum())
                ? problemOfAbstract(raw)
                : problemOfClass(raw);
    }

    /** Checks the type arguments whose values are kept. An {@code Id<Order>} or a {@code Class<Order>} has no order. */
    private @Nullable String problemOfArguments(ParameterizedType generic) {
        Class<?> raw = Types.raw(generic);
        boolean container = CONTAINERS.stream().anyMatch(each -> each.isAssignableFrom(raw));
        Type[] parameters = raw.getTypeParameters();
        return first(IntStream.range(0, parameters.length)
                .filter(i -> container || seen.contains(parameters[i]))
                .mapToObj(i -> generic.getActualTypeArguments()[i]));
    }

    private @Nullable String first(Stream<? extends Type> types) {
        for (Type each : types.toList()) {
            String problem = problemOf(each);
            if (problem != null) {
                return problem;
            }
        }
        return null;
    }

    private @Nullable String problemOfAbstract(Class<?> type) {
        if (Layout.isOfJdk(type) && (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type))) {
            return null;
        }
        if (type.isSealed() && !Layout.isOfJdk(type)) {
            return first(Stream.of(type.getPermittedSubclasses()));
        }
        if (!ways.allows(type) && Layout.isOfJdk(type) && NEVER_DATA.stream().anyMatch(type.getName()::startsWith)) {
            return "a " + type.getName() + " exists on this node only; keep only data in the state, or make that field"
                    + " transient";
        }
        open = true;
        if (!ways.allows(type)) {
            return Refusals.isOfMoney(type.getName()) ? Refusals.ofClass(type.getName()) : null;
        }
        return type.isInterface() || Layout.isOfJdk(type) || Layout.writesItself(type)
                ? null
                : problemOfFields(Layout.of(type));
    }

    private @Nullable String problemOfClass(Class<?> type) {
        Ways.Way way;
        try {
            way = ways.of(type);
        } catch (Unfit e) {
            return e.getMessage();
        }
        Layout layout = way.layout();
        open |= way.tag() == Tag.SELF_WRITTEN;
        return layout != null && way.tag() == Tag.OBJECT ? problemOfFields(layout) : null;
    }

    private @Nullable String problemOfFields(Layout layout) {
        for (Layout.Member member : layout.members) {
            String problem = problemOf(member.field().getGenericType());
            if (problem != null) {
                return problem.startsWith("in the field")
                        ? problem
                        : Refusals.inField(layout.type, member.slot().name(), problem);
            }
        }
        return problemOfInheritedArguments(layout.type);
    }

    /** Checks the type arguments of the superclasses from the top down, because a class may pass its own on. */
    private @Nullable String problemOfInheritedArguments(Class<?> type) {
        Class<?> parent = type.getSuperclass();
        String problem = parent == null ? null : problemOfInheritedArguments(parent);
        return problem == null && type.getGenericSuperclass() instanceof ParameterizedType generic
                ? problemOfArguments(generic)
                : problem;
    }
}
