package io.github.distributedsupervisor.internal.calls.content;

import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/** Recognizes immutable objects. Messages that are immutable need no copy when they are passed to another thread. */
public final class Immutability {

    private static final Set<Class<?>> KNOWN = Set.of(
            String.class,
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            UUID.class,
            BigDecimal.class,
            BigInteger.class);

    private static final ClassValue<Boolean> CACHE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return compute(type, new HashSet<>());
        }
    };

    private Immutability() {}

    public static boolean isImmutable(Object value) {
        // checks the exact class, because BigDecimal and BigInteger can have mutable subclasses
        return CACHE.get(value.getClass());
    }

    /** A record that was seen before counts as immutable, because its first occurrence decides. */
    private static boolean compute(Class<?> type, Set<Class<?>> seen) {
        Class<?> parent = type.getSuperclass();
        return type.isPrimitive()
                || type.isEnum()
                || (parent != null && parent.isEnum())
                || KNOWN.contains(type)
                || type.getName().startsWith("java.time.")
                || (type.isRecord() && (!seen.add(type) || componentsAreImmutable(type, seen)));
    }

    private static boolean componentsAreImmutable(Class<?> type, Set<Class<?>> seen) {
        for (RecordComponent component : type.getRecordComponents()) {
            Class<?> declared = component.getType();
            // when the declared type is not final, the value can be of a mutable subclass
            boolean exact = Modifier.isFinal(declared.getModifiers()) || declared.isEnum();
            if (!exact || !compute(declared, seen)) {
                return false;
            }
        }
        return true;
    }
}
