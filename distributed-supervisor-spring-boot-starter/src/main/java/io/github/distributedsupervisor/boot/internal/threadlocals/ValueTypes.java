package io.github.distributedsupervisor.boot.internal.threadlocals;

import java.io.Serializable;
import java.lang.ref.Reference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.security.Principal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.springframework.core.ResolvableType;

/** Tells data, such as an id or a user, from tools that a thread keeps for speed, such as a formatter, a buffer or a connection. */
final class ValueTypes {

    /** These say nothing about the value. */
    private static final List<Class<?>> OPEN =
            List.of(Object.class, Serializable.class, Comparable.class, CharSequence.class);

    private static final List<Class<?>> VALUES = List.of(
            String.class,
            Number.class,
            Boolean.class,
            Character.class,
            Enum.class,
            UUID.class,
            Locale.class,
            TimeZone.class,
            Currency.class,
            Date.class,
            URI.class,
            Principal.class);

    private static final List<Class<?>> CONTAINERS =
            List.of(Collection.class, Map.class, Optional.class, AtomicReference.class, Reference.class);

    private final ApplicationPackages packages;

    ValueTypes(ApplicationPackages packages) {
        this.packages = packages;
    }

    /** True also if the declaration does not tell. */
    boolean mayTravel(ResolvableType type) {
        try {
            return isData(type, new HashSet<>());
        } catch (LinkageError | TypeNotPresentException e) {
            return false; // the codec could not read such a class either
        }
    }

    /** @param seen the types that have been judged, or that are being judged */
    private boolean isData(ResolvableType type, Set<Object> seen) {
        Class<?> raw = type.toClass();
        if (raw.isPrimitive() || OPEN.contains(raw) || VALUES.stream().anyMatch(each -> each.isAssignableFrom(raw))) {
            return true;
        }
        if (raw.isArray()) {
            return !isBuffer(raw) && isData(type.getComponentType(), seen);
        }
        if (!seen.add(isOfJdk(raw) ? List.of(raw, type.toString()) : raw)) {
            return true;
        }
        for (Class<?> container : CONTAINERS) {
            if (container.isAssignableFrom(raw)) {
                return Stream.of(type.as(container).getGenerics()).allMatch(each -> isData(each, seen));
            }
        }
        if (isOfJdk(raw)) {
            return raw.getPackageName().equals("java.time");
        }
        if (packages.contain(raw.getName())) {
            return isOwnData(type, seen);
        }
        return !AutoCloseable.class.isAssignableFrom(raw)
                && (raw.isInterface() ? describesData(raw, seen) : hasOnlyData(type, seen));
    }

    /** A class of the application may keep the tenant beside a tool, so one field with data is enough. */
    private boolean isOwnData(ResolvableType type, Set<Object> seen) {
        Class<?> raw = type.toClass();
        Class<?> parent = raw.getSuperclass();
        return Modifier.isAbstract(raw.getModifiers())
                || fieldsOf(raw).anyMatch(field -> isData(ResolvableType.forField(field, type), new HashSet<>(seen)))
                || (parent != Object.class && parent != Record.class && isData(type.getSuperType(), seen));
    }

    private boolean hasOnlyData(ResolvableType type, Set<Object> seen) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> each = type.toClass(); each != null; each = each.getSuperclass()) {
            fieldsOf(each).forEach(fields::add);
        }
        return !fields.isEmpty()
                && fields.stream().allMatch(field -> isData(ResolvableType.forField(field, type), seen));
    }

    /** An interface of a library, such as {@code UserDetails}, that is serializable or has only getters. */
    private boolean describesData(Class<?> type, Set<Object> seen) {
        return Serializable.class.isAssignableFrom(type)
                || Stream.of(type.getMethods())
                        .filter(method -> Modifier.isAbstract(method.getModifiers()))
                        .allMatch(method -> method.getParameterCount() == 0
                                && method.getReturnType() != void.class
                                && isData(ResolvableType.forMethodReturnType(method), seen));
    }

    private static Stream<Field> fieldsOf(Class<?> type) {
        return Stream.of(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic());
    }

    private static boolean isBuffer(Class<?> array) {
        return array.getComponentType().isPrimitive();
    }

    private static boolean isOfJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
    }
}
