package io.github.distributedsupervisor.internal.transactions;

import io.github.distributedsupervisor.EntityChild;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.net.URI;
import java.time.ZoneId;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.BitSet;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells data from collaborators, such as clients, loggers, meters and sinks, by the declared type of a field. */
final class DataTypes {

    private static final List<Class<?>> VALUES = List.of(
            CharSequence.class,
            Number.class,
            Boolean.class,
            Character.class,
            TemporalAccessor.class,
            TemporalAmount.class,
            ZoneId.class,
            Date.class,
            UUID.class,
            URI.class,
            Locale.class,
            Currency.class,
            Optional.class);
    private static final List<Class<?>> CONTAINERS =
            List.of(Collection.class, Map.class, StringBuilder.class, StringBuffer.class, BitSet.class);

    private DataTypes() {}

    /** Whether a type is a value, a container of data, or a class that has only data in its fields. */
    static boolean isData(Type type) {
        return isData(type, new HashSet<>());
    }

    private static boolean isData(Type type, Set<Type> seen) {
        if (type instanceof ParameterizedType generic) {
            return isData(generic.getRawType(), seen)
                    && Stream.of(generic.getActualTypeArguments()).allMatch(each -> isData(each, seen));
        }
        if (type instanceof WildcardType wildcard) {
            return isData(wildcard.getUpperBounds()[0], seen);
        }
        if (!(type instanceof Class<?> raw) || !seen.add(raw)) {
            return true;
        }
        if (raw.isArray()) {
            return isData(raw.getComponentType(), seen);
        }
        if (raw.isPrimitive() || raw.isEnum() || raw == Object.class || isContainer(raw) || isAny(VALUES, raw)) {
            return true;
        }
        List<Field> fields = fieldsOf(raw).toList();
        return fields.isEmpty()
                ? raw.isSealed() && !isOfJdk(raw)
                : fields.stream().allMatch(field -> isData(field.getGenericType(), seen));
    }

    /** Returns the classes outside the JDK that these types declare, at any depth, but not inside a JPA entity. */
    static Set<Class<?>> partsOf(Type... types) {
        Set<Class<?>> found = new LinkedHashSet<>();
        Stream.of(types).forEach(type -> addParts(type, found));
        return found;
    }

    private static void addParts(Type type, Set<Class<?>> found) {
        if (type instanceof ParameterizedType generic && generic.getRawType() != Class.class) {
            addParts(generic.getRawType(), found);
            Stream.of(generic.getActualTypeArguments()).forEach(each -> addParts(each, found));
        } else if (type instanceof WildcardType wildcard) {
            addParts(wildcard.getUpperBounds()[0], found);
        } else if (type instanceof Class<?> raw && raw.isArray()) {
            addParts(raw.getComponentType(), found);
        } else if (type instanceof Class<?> raw
                && !isOfJdk(raw)
                && found.add(raw)
                && !isJpaEntity(raw)
                && !raw.isEnum()) {
            fieldsOf(raw).forEach(field -> addParts(field.getGenericType(), found));
        }
    }

    static boolean isJpaEntity(Class<?> type) {
        return Stream.of(type.getDeclaredAnnotations())
                .anyMatch(each -> each.annotationType().getName().equals("jakarta.persistence.Entity"));
    }

    /** Whether an object of a class of data can change. */
    static boolean isMutable(Class<?> type) {
        return isContainer(type)
                || (!type.isEnum()
                        && fieldsOf(type)
                                .anyMatch(
                                        each -> !Modifier.isFinal(each.getModifiers()) || isContainer(each.getType())));
    }

    /** Returns the declared and inherited fields of objects, without transient ones and those of the JDK. */
    static Stream<Field> fieldsOf(@Nullable Class<?> type) {
        if (type == null || type == EntityChild.class || isOfJdk(type)) {
            return Stream.empty();
        }
        return Stream.concat(
                Stream.of(type.getDeclaredFields())
                        .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                        .filter(field -> !field.isSynthetic()),
                fieldsOf(type.getSuperclass()));
    }

    static boolean isOfJdk(Class<?> type) {
        return type.getPackageName().startsWith("java.");
    }

    private static boolean isContainer(Class<?> type) {
        return type.isArray() || type.getPackageName().equals("java.util.concurrent.atomic") || isAny(CONTAINERS, type);
    }

    private static boolean isAny(List<Class<?>> kinds, Class<?> type) {
        return kinds.stream().anyMatch(each -> each.isAssignableFrom(type));
    }
}
