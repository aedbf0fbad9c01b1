package io.github.distributedsupervisor.internal.turn.classes;

import io.github.distributedsupervisor.EntityChild;
import java.io.ByteArrayOutputStream;
import java.io.StringWriter;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.net.URI;
import java.nio.Buffer;
import java.time.ZoneId;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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
            UUID.class,
            URI.class,
            Locale.class,
            Currency.class,
            Optional.class);
    private static final List<Class<?>> CONTAINERS = List.of(
            Collection.class,
            Map.class,
            StringBuilder.class,
            StringBuffer.class,
            StringJoiner.class,
            BitSet.class,
            Buffer.class,
            Date.class,
            Calendar.class,
            ByteArrayOutputStream.class,
            StringWriter.class);

    private static final Pattern NAMED_CONTAINERS = Pattern.compile(
            "java\\.util\\.(concurrent\\.atomic\\..*|.*Statistics)"
                    + "|com\\.(google\\.common|github\\.benmanes)\\..*(Cache|Multimap|Table)|kotlin\\.properties\\.ReadWriteProperty");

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

    static boolean isJpaEntity(Class<?> type) {
        return withSuperclasses(type)
                .flatMap(each -> Stream.of(each.getDeclaredAnnotations()))
                .anyMatch(each -> each.annotationType().getName().equals("jakarta.persistence.Entity"));
    }

    /** Returns the declared and inherited fields of objects, without transient ones and those of the JDK. */
    static Stream<Field> fieldsOf(Class<?> type) {
        return withSuperclasses(type)
                .filter(each -> each != EntityChild.class)
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                .filter(field -> !field.isSynthetic());
    }

    /** Leaves out the classes of the JDK. */
    static Stream<Class<?>> withSuperclasses(Class<?> type) {
        return Stream.<Class<?>>iterate(type, each -> each != null && !isOfJdk(each), Class::getSuperclass);
    }

    static boolean isOfJdk(Class<?> type) {
        return type.getPackageName().startsWith("java.");
    }

    /** Whether the content of an object of this type can be changed, as far as the type tells. */
    static boolean isContainer(Class<?> type) {
        return type.isArray()
                || isAny(CONTAINERS, type)
                || (Iterable.class.isAssignableFrom(type) && !isOfJdk(type) && !type.isRecord())
                || NAMED_CONTAINERS.matcher(type.getName()).matches();
    }

    private static boolean isAny(List<Class<?>> kinds, Class<?> type) {
        return kinds.stream().anyMatch(each -> each.isAssignableFrom(type));
    }
}
