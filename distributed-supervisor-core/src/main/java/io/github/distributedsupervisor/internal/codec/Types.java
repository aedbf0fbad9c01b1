package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.codec.StateCodec.Decoded;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Compares values with the types that are declared for them. */
final class Types {

    private static final Map<Class<?>, Function<BigDecimal, Number>> NUMBERS = Map.of(
            Byte.class, BigDecimal::byteValue,
            Short.class, BigDecimal::shortValue,
            Integer.class, BigDecimal::intValue,
            Long.class, BigDecimal::longValue,
            Float.class, BigDecimal::floatValue,
            Double.class, BigDecimal::doubleValue,
            BigInteger.class, BigDecimal::toBigInteger,
            BigDecimal.class, number -> number);

    /** A larger exponent would take very long to convert. */
    private static final int LARGEST_SCALE = 2_000;

    private Types() {}

    static Class<?> raw(Type type) {
        if (type instanceof ParameterizedType generic) {
            return (Class<?>) generic.getRawType();
        }
        if (type instanceof GenericArrayType array) {
            return raw(array.getGenericComponentType()).arrayType();
        }
        if (type instanceof WildcardType wildcard) {
            return raw(wildcard.getUpperBounds()[0]);
        }
        return type instanceof TypeVariable<?> variable ? raw(variable.getBounds()[0]) : (Class<?>) type;
    }

    static Class<?> boxed(Class<?> type) {
        return type.isPrimitive() ? MethodType.methodType(type).wrap().returnType() : type;
    }

    /** The value that a field of this type has when nothing is assigned. */
    static @Nullable Object zero(Class<?> type) {
        return type.isPrimitive() ? Array.get(Array.newInstance(type, 1), 0) : null;
    }

    /** Whether a value cannot change, refers to no object of the application, and has an exact {@code equals}. */
    static boolean isSimple(Object value) {
        return GraphWriter.hasNoIdentity(value)
                || value instanceof Enum
                || value instanceof Class
                || value.getClass() == BigDecimal.class
                || value.getClass() == BigInteger.class
                || value.getClass().getPackageName().equals("java.time");
    }

    /** The same number as another type. Anything else, and a number that would change, is returned as it is. */
    static @Nullable Object converted(@Nullable Object value, Class<?> type) {
        Function<BigDecimal, Number> conversion = NUMBERS.get(boxed(type));
        BigDecimal exact = conversion == null || value == null ? null : exactly(value);
        if (conversion == null || exact == null || Math.abs((long) exact.scale()) > LARGEST_SCALE) {
            return value;
        }
        if (value instanceof Float small && boxed(type) == Double.class) {
            return small.doubleValue();
        }
        Number number = conversion.apply(exact);
        BigDecimal back = exactly(number);
        return !boxed(type).isInstance(value) && back != null && back.compareTo(exact) == 0 ? number : value;
    }

    private static @Nullable BigDecimal exactly(Object value) {
        return NUMBERS.containsKey(value.getClass()) && Double.isFinite(((Number) value).doubleValue())
                ? new BigDecimal(value.toString())
                : null;
    }

    /** Converts a value to the type that its reader expects, or gives it a problem. */
    static Decoded fitted(Decoded decoded, Type expected) {
        if (decoded.problem() != null || expected == Object.class) {
            return decoded;
        }
        Object value = converted(decoded.value(), raw(expected));
        String misfit = misfit(value, expected);
        return new Decoded(
                value,
                misfit == null ? null : "it has " + misfit + ", which a " + expected.getTypeName() + " cannot hold");
    }

    /** Describes the part of a value that is not of its declared type, also among elements; null when all are. */
    static @Nullable String misfit(@Nullable Object value, Type declared) {
        return misfit(value, declared, Collections.newSetFromMap(new IdentityHashMap<>(4)));
    }

    private static @Nullable String misfit(@Nullable Object value, Type declared, Set<Object> seen) {
        Class<?> raw = raw(declared);
        if (value == null) {
            return raw.isPrimitive() ? "null" : null;
        }
        if (!boxed(raw).isInstance(value)) {
            return "a " + value.getClass().getTypeName();
        }
        Type type = declared instanceof WildcardType wildcard ? wildcard.getUpperBounds()[0] : declared;
        if (!(type instanceof ParameterizedType generic) || !seen.add(value)) {
            return null;
        }
        Type[] arguments = generic.getActualTypeArguments();
        if (!Layout.isOfJdk(raw)) {
            return misfitOfFields(value, raw, arguments, seen);
        }
        List<Collection<?>> parts = partsOf(value);
        for (int i = 0; i < arguments.length && parts.size() == arguments.length; i++) {
            for (Object element : parts.get(i)) {
                String misfit = misfit(element, arguments[i], seen);
                if (misfit != null) {
                    return misfit;
                }
            }
        }
        return null;
    }

    /** For a generic class of the application, checks the fields that have one of its type parameters as their type. */
    private static @Nullable String misfitOfFields(Object value, Class<?> raw, Type[] arguments, Set<Object> seen) {
        List<Type> parameters = List.of(raw.getTypeParameters());
        for (Layout.Member member : Layout.of(raw).members) {
            Type type = substituted(member.field().getGenericType(), parameters, arguments);
            String misfit = misfit(member.access().get(value), type, seen);
            if (misfit != null) {
                return misfit;
            }
        }
        return null;
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Generic(
            Type getRawType,
            Type[] getActualTypeArguments,
            @Nullable Type getOwnerType) implements ParameterizedType {}

    private static Type substituted(Type type, List<Type> parameters, Type[] arguments) {
        if (type instanceof ParameterizedType generic) {
            Type[] inner = generic.getActualTypeArguments().clone();
            for (int i = 0; i < inner.length; i++) {
                inner[i] = substituted(inner[i], parameters, arguments);
            }
            return new Generic(generic.getRawType(), inner, null);
        }
        return parameters.contains(type) ? arguments[parameters.indexOf(type)] : type;
    }

    /** The values of a container of the JDK, for each of its type parameters. */
    private static List<Collection<?>> partsOf(Object value) {
        if (value instanceof Collection<?> elements) {
            return List.of(elements);
        }
        if (value instanceof Map<?, ?> map) {
            return List.of(map.keySet(), map.values());
        }
        if (value instanceof Map.Entry<?, ?> entry) {
            return List.of(Collections.singleton(entry.getKey()), Collections.singleton(entry.getValue()));
        }
        if (value instanceof AtomicReference<?> reference) {
            return List.of(Collections.singleton(reference.get()));
        }
        return value instanceof Optional<?> optional ? List.of(optional.stream().toList()) : List.of();
    }
}
