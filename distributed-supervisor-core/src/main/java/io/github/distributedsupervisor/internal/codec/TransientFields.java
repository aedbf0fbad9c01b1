package io.github.distributedsupervisor.internal.codec;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the transient fields whose values a copy neither has nor computes again. */
final class TransientFields {

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = new ArrayList<>();
            for (Class<?> each = type; each != null && !Layout.isOfJdk(each); each = each.getSuperclass()) {
                Stream.of(each.getDeclaredFields())
                        .filter(field -> Modifier.isTransient(field.getModifiers())
                                && !Modifier.isStatic(field.getModifiers())
                                && !isGenerated(field)
                                && field.trySetAccessible())
                        .forEach(fields::add);
            }
            return List.copyOf(fields);
        }
    };

    private TransientFields() {}

    /** Whether a compiler, Lombok, or the enhancer of Hibernate or EclipseLink has added the field. */
    private static boolean isGenerated(Field field) {
        return field.isSynthetic()
                || field.getName().startsWith("$")
                || field.getName().startsWith("_persistence_");
    }

    /** Returns the transient fields of a class and its superclasses outside the JDK. */
    static List<Field> of(Class<?> type) {
        return FIELDS.get(type);
    }

    /** Returns the first of the fields that the copy has lost, or null. May fill the caches of the copy. */
    static @Nullable Field firstLost(List<Field> fields, Object original, Object copy, Copies copies) {
        Predicate<Field> differs = field -> {
            try {
                return !copies.areSame(Layout.valueOf(field, original), Layout.valueOf(field, copy));
            } catch (RuntimeException e) {
                return true; // such as a lazy collection without its session
            }
        };
        boolean mayFillCaches = Layout.of(original.getClass()).readingRunsCode;
        List<Field> different = fields.stream()
                .filter(field -> !(mayFillCaches && isEmpty(field, original)) && differs.test(field))
                .toList();
        different.forEach(field -> fill(field, copy, differs));
        return different.stream().filter(differs).findFirst().orElse(null);
    }

    private static boolean isEmpty(Field field, Object owner) {
        return Objects.equals(Layout.valueOf(field, owner), Types.zero(field.getType()));
    }

    /** Calls the methods that would fill the field if it were a cache. */
    private static void fill(Field field, Object copy, Predicate<Field> differs) {
        String name = field.getName().replaceAll("^(_|cached)|(Cache|\\$delegate)$", "");
        List<String> names = List.of(name, "get" + name, "is" + name, "hashCode", "toString");
        for (Method method : field.getDeclaringClass().getDeclaredMethods()) {
            if (method.getParameterCount() == 0
                    && method.getReturnType() != void.class
                    && names.stream().anyMatch(method.getName()::equalsIgnoreCase)
                    && method.trySetAccessible()
                    && differs.test(field)) {
                try {
                    method.invoke(copy);
                } catch (ReflectiveOperationException e) {
                    // the method needs a value that is lost, and the field still differs
                }
            }
        }
    }
}
