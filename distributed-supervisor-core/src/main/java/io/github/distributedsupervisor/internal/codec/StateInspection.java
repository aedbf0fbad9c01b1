package io.github.distributedsupervisor.internal.codec;

import java.io.Serializable;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Looks through the declared types of a state for one that cannot be saved, even while its field is still empty. */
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

    private final Ways ways;
    private final Set<Type> seen = new HashSet<>();
    private boolean open;

    StateInspection(Ways ways) {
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
            // a class of the application need not keep values of its type arguments
            return Layout.isOfJdk(Types.raw(generic))
                    ? first(Stream.concat(Stream.of(generic.getRawType()), Stream.of(generic.getActualTypeArguments())))
                    : problemOf(generic.getRawType());
        }
        if (type instanceof GenericArrayType array) {
            return problemOf(array.getGenericComponentType());
        }
        if (type instanceof WildcardType wildcard) {
            return problemOf(wildcard.getUpperBounds()[0]);
        }
        Class<?> raw = Types.raw(type);
        if (raw.isPrimitive() || raw.isArray()) {
            return raw.isArray() ? problemOf(raw.getComponentType()) : null;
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
        if (type != Serializable.class
                && Layout.isOfJdk(type)
                && NEVER_DATA.stream().anyMatch(type.getName()::startsWith)) {
            return "a " + type.getName() + " exists on this node only; keep only data in the state, or make that field"
                    + " transient";
        }
        open = true;
        return Refusals.isOfMoney(type.getName()) && !ways.allows(type) ? Refusals.ofClass(type.getName()) : null;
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
        if (layout != null && way.tag() == Tag.OBJECT) {
            for (Layout.Member member : layout.members) {
                String problem = problemOf(member.field().getGenericType());
                if (problem != null) {
                    return problem.startsWith("in the field")
                            ? problem
                            : Refusals.inField(type, member.slot().name(), problem);
                }
            }
        }
        return null;
    }
}
