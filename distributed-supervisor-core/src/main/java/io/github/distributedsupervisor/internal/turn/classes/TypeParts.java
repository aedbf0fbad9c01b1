package io.github.distributedsupervisor.internal.turn.classes;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the classes whose objects a value of a declared type can contain, at any depth, but not inside a JPA entity. A type argument
 * counts only if a field or a container holds its objects, so an {@code Id<Order>} contains no order.
 */
final class TypeParts {

    private final Set<Type> seen = new LinkedHashSet<>();
    private final Map<Type, Set<Type>> arguments = new HashMap<>();

    private TypeParts() {}

    /** Returns the classes outside the JDK. The types may name the variables of the supertypes of {@code owner}. */
    static List<Class<?>> of(Class<?> owner, Type... types) {
        TypeParts parts = new TypeParts();
        parts.bindSupertypes(owner);
        parts.addAll(types);
        return parts.seen.stream()
                .filter(Class.class::isInstance)
                .<Class<?>>map(type -> (Class<?>) type)
                .filter(type -> !type.isArray() && !DataTypes.isOfJdk(type))
                .toList();
    }

    private void addAll(Type... types) {
        Stream.of(types).forEach(this::add);
    }

    private void add(Type type) {
        if (!seen.add(type)) {
            return;
        }
        if (type instanceof ParameterizedType generic) {
            bind(generic);
            add(generic.getRawType());
        } else if (type instanceof TypeVariable<?> variable) {
            addAll(variable.getBounds());
            addAll(arguments.getOrDefault(variable, Set.of()).toArray(Type[]::new));
        } else if (type instanceof WildcardType wildcard) {
            addAll(wildcard.getUpperBounds());
        } else if (type instanceof GenericArrayType array) {
            add(array.getGenericComponentType());
        } else if (type instanceof Class<?> raw) {
            addContentOf(raw);
        }
    }

    private void addContentOf(Class<?> type) {
        if (type.isArray()) {
            add(type.getComponentType());
        } else if (type != Class.class && !type.isEnum() && !DataTypes.isJpaEntity(type)) {
            bindSupertypes(type);
            if (DataTypes.isOfJdk(type)) {
                addAll(type.getTypeParameters());
            }
            Stream.of(Iterable.class, Map.class)
                    .filter(container -> container.isAssignableFrom(type))
                    .forEach(container -> addAll(container.getTypeParameters()));
            DataTypes.fieldsOf(type).forEach(field -> add(field.getGenericType()));
            if (type.isSealed()) {
                addAll(type.getPermittedSubclasses());
            }
        }
    }

    private void bindSupertypes(@Nullable Type type) {
        if (type instanceof ParameterizedType generic) {
            bind(generic);
            bindSupertypes(generic.getRawType());
        } else if (type instanceof Class<?> raw) {
            bindSupertypes(raw.getGenericSuperclass());
            Stream.of(raw.getGenericInterfaces()).forEach(this::bindSupertypes);
        }
    }

    private void bind(ParameterizedType generic) {
        Type[] variables = ((Class<?>) generic.getRawType()).getTypeParameters();
        for (int i = 0; i < variables.length; i++) {
            Type argument = generic.getActualTypeArguments()[i];
            arguments.computeIfAbsent(variables[i], any -> new HashSet<>()).add(argument);
            if (seen.contains(variables[i])) {
                add(argument);
            }
        }
    }
}
