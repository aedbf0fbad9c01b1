package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.codec.Layout.Member;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The only object of a class: a Kotlin {@code object}, or an unchangeable {@code INSTANCE} of a Java class whose
 * constructors are private. Code compares it by identity, so it takes the place of a copy that was read.
 */
record Singleton(Object instance, Kind kind) {

    enum Kind {
        /** Like an enum constant, it has the values that today's class gives it. */
        KOTLIN_CONSTANT,
        /** It inherits fields that can change, and so can differ between nodes. */
        KOTLIN_MUTABLE,
        /** A factory method may make other objects of the class, so only an equal copy is replaced. */
        JAVA
    }

    /** Returns null for a class without one. */
    static @Nullable Singleton of(Class<?> type, List<Member> members, @Nullable Object named) {
        boolean kotlin = Stream.of(type.getDeclaredAnnotations())
                .anyMatch(each -> each.annotationType().getName().equals("kotlin.Metadata"));
        Object instance = named == null && kotlin ? companionOf(type) : named;
        if (instance == null || type.isEnum()) {
            return null;
        }
        List<Constructor<?>> constructors = Stream.of(type.getDeclaredConstructors())
                .filter(each -> !each.isSynthetic())
                .toList();
        if (!constructors.stream().allMatch(each -> Modifier.isPrivate(each.getModifiers()))) {
            return null;
        }
        boolean constant = isConstant(members, instance);
        if (kotlin && constructors.stream().allMatch(each -> each.getParameterCount() == 0)) {
            return new Singleton(instance, constant ? Kind.KOTLIN_CONSTANT : Kind.KOTLIN_MUTABLE);
        }
        return constant && !members.isEmpty() ? new Singleton(instance, Kind.JAVA) : null;
    }

    private static boolean isConstant(List<Member> members, Object instance) {
        return members.stream().allMatch(member -> {
            Object value = member.access().get(instance);
            return Modifier.isFinal(member.field().getModifiers()) && (value == null || Types.isSimple(value));
        });
    }

    private static @Nullable Object companionOf(Class<?> type) {
        Class<?> outer = type.getDeclaringClass();
        for (Field field : outer == null ? new Field[0] : outer.getDeclaredFields()) {
            if (field.getType() == type
                    && field.getName().equals(type.getSimpleName())
                    && Modifier.isStatic(field.getModifiers())
                    && field.trySetAccessible()) {
                return Layout.valueOf(field, null);
            }
        }
        return null;
    }

    Change changeOfCopy() {
        return new Change(
                "the object " + instance.getClass().getName() + " was saved with other values than it has"
                        + " on this node, so it would arrive as a second object. Keep changing data in a class, or mark the property @Transient");
    }
}
