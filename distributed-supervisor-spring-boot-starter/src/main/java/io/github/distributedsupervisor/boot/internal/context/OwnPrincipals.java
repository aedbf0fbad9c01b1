package io.github.distributedsupervisor.boot.internal.context;

import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.core.ResolvableType;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.SimpleGrantedAuthority;
import org.springframework.util.ReflectionUtils;

/**
 * Gives a principal of the application the form that release 0.7 sends and reads: a copy without its passwords and tokens, and
 * only if each other text or number in it is named like an id, a name or a role.
 */
final class OwnPrincipals {

    private static final Pattern HARMLESS = Pattern.compile(
            "(?i).*(id|name|mail|login|sub|subject|tenant|role|group|permission|scope|language|version)s?");

    /** Code that saves the copy of such an object would erase its password in the database. */
    private static final Set<String> PERSISTENT = Set.of("Entity", "Table", "Document");

    private static final SpringObjenesis OBJECTS = new SpringObjenesis();

    /** What a copy has in a field. */
    private enum Use {
        /** Nothing. */
        SECRET,
        /** The authorities of the user, which travel as texts. */
        AUTHORITIES,
        /** A text or number. */
        HARMLESS,
        /** Only a flag, a constant or a time. */
        UNKNOWN
    }

    private record Part(Field field, Use use) {

        @Nullable
        Object in(Object principal) {
            return ReflectionUtils.getField(field, principal);
        }
    }

    /** Empty for a class that is not copied. */
    private static final ClassValue<List<Part>> PARTS = new ClassValue<>() {
        @Override
        protected List<Part> computeValue(Class<?> type) {
            return isOwnData(type)
                    ? Credentials.fieldsOf(type).stream()
                            .map(field -> new Part(field, useOf(field)))
                            .toList()
                    : List.of();
        }
    };

    private OwnPrincipals() {}

    /** Null when the principal must stay behind. */
    static @Nullable Object toSend(Object principal) {
        List<Part> parts = PARTS.get(principal.getClass());
        boolean fit = !parts.isEmpty() && parts.stream().allMatch(part -> isFit(part.use(), part.in(principal)));
        return fit ? copy(principal, List.of()) : null;
    }

    static Object received(Object sent, Collection<? extends GrantedAuthority> authorities) {
        return copy(sent, authorities);
    }

    private static boolean isOwnData(Class<?> type) {
        Class<?> top = type;
        while (!top.getName().startsWith("java.")) {
            top = top.getSuperclass();
        }
        return (top == Object.class || top == Record.class)
                && !type.getName().startsWith("org.springframework.")
                && Stream.of(type.getAnnotations())
                        .noneMatch(each ->
                                PERSISTENT.contains(each.annotationType().getSimpleName()));
    }

    private static Use useOf(Field field) {
        Class<?> element = ResolvableType.forField(field).asCollection().resolveGeneric();
        if (element == GrantedAuthority.class || element == SimpleGrantedAuthority.class) {
            return Use.AUTHORITIES;
        }
        if (Credentials.isNamedBy(field.getName()) && !field.getType().isPrimitive()) {
            return Use.SECRET;
        }
        return HARMLESS.matcher(field.getName()).matches() ? Use.HARMLESS : Use.UNKNOWN;
    }

    private static boolean isFit(Use use, @Nullable Object value) {
        if (use == Use.SECRET || use == Use.AUTHORITIES) {
            return true;
        }
        if (value instanceof Collection<?> elements) { // those of JPA would load their elements
            return elements.getClass().getName().startsWith("java.")
                    && elements.stream().allMatch(element -> isFit(use, element));
        }
        if (value instanceof String || value instanceof Number || value instanceof UUID) {
            return use == Use.HARMLESS && !Credentials.mayBeIn(value);
        }
        return value == null || value instanceof Boolean || value instanceof Enum || value instanceof Temporal;
    }

    private static Object copy(Object principal, Collection<? extends GrantedAuthority> authorities) {
        Class<?> type = principal.getClass();
        Function<Part, @Nullable Object> content = part -> switch (part.use()) {
            case SECRET -> null;
            case AUTHORITIES ->
                part.field().getType() == Set.class ? new LinkedHashSet<>(authorities) : new ArrayList<>(authorities);
            case HARMLESS, UNKNOWN -> part.in(principal);
        };
        if (type.isRecord()) {
            return BeanUtils.instantiateClass(
                    BeanUtils.getResolvableConstructor(type),
                    Stream.of(type.getRecordComponents())
                            .map(component -> content.apply(partOf(component)))
                            .toArray());
        }
        Object copy = Objects.requireNonNull(OBJECTS.newInstance(type, true));
        PARTS.get(type).forEach(part -> ReflectionUtils.setField(part.field(), copy, content.apply(part)));
        return copy;
    }

    private static Part partOf(RecordComponent component) {
        return PARTS.get(component.getDeclaringRecord()).stream()
                .filter(part -> part.field().getName().equals(component.getName()))
                .findFirst()
                .orElseThrow();
    }
}
