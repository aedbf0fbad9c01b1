package io.github.distributedsupervisor.internal.protocol;

import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/** Recognizes immutable objects. Messages that are immutable need no copy when they are passed to another thread. */
final class Immutability {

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
            return compute(type, Set.of());
        }
    };

    private Immutability() {}

    static boolean isImmutable(Object value) {
        // checks the exact class, because BigDecimal and BigInteger can have mutable subclasses
        return CACHE.get(value.getClass());
    }

    private static boolean compute(Class<?> type, Set<Class<?>> holders) {
        Class<?> parent = type.getSuperclass();
        return type.isPrimitive()
                || type.isEnum()
                || (parent != null && parent.isEnum())
                || KNOWN.contains(type)
                || type.getName().startsWith("java.time.")
                || (type.isRecord() && componentsAreImmutable(type, holders));
    }

    private static boolean componentsAreImmutable(Class<?> type, Set<Class<?>> holders) {
        Set<Class<?>> path = new HashSet<>(holders);
        path.add(type);
        for (RecordComponent component : type.getRecordComponents()) {
            Class<?> declared = component.getType();
            // when the declared type is not final, the value can be of a mutable subclass
            boolean exact = Modifier.isFinal(declared.getModifiers()) || declared.isEnum();
            // when a record contains itself, directly or through others, only its other components count
            if (!exact || (!path.contains(declared) && !compute(declared, path))) {
                return false;
            }
        }
        return true;
    }
}
