package io.github.distributedsupervisor.boot.internal.listeners;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds keys whose text differs for equal values, so that their events would lose their order. */
final class KeyText {

    private KeyText() {}

    /** The text of {@link Object} differs for each instance. */
    static boolean isDeclaredBy(Class<?> type) {
        return toStringOf(type).getDeclaringClass() != Object.class;
    }

    /** Describes the value, or the first of its parts, whose text is of no use. */
    static Optional<String> flawOf(Object value) {
        String type = "a " + value.getClass().getName();
        if (!isDeclaredBy(value.getClass())) {
            return Optional.of(type + " without a toString(). Use an id instead");
        }
        boolean unordered = (value instanceof Set && !(value instanceof SortedSet))
                || (value instanceof Map && !(value instanceof SortedMap) && !(value instanceof LinkedHashMap));
        if (unordered) {
            return Optional.of(type + ", whose order can differ between nodes. Use a list instead");
        }
        return partsOf(value)
                .filter(Objects::nonNull)
                .flatMap(part -> flawOf(part).stream())
                .findFirst();
    }

    private static Stream<?> partsOf(Object value) {
        if (value instanceof Collection<?> elements) {
            return elements.stream();
        } else if (value instanceof Map<?, ?> map) {
            return Stream.concat(map.keySet().stream(), map.values().stream());
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return Stream.of(entry.getKey(), entry.getValue());
        } else if (value instanceof Optional<?> optional) {
            return optional.stream();
        }
        // the compiler declares the toString() that it generates as final
        return value instanceof Record
                        && Modifier.isFinal(toStringOf(value.getClass()).getModifiers())
                ? Stream.of(value.getClass().getRecordComponents()).map(component -> read(component, value))
                : Stream.empty();
    }

    private static @Nullable Object read(RecordComponent component, Object record) {
        Method accessor = component.getAccessor();
        ReflectionUtils.makeAccessible(accessor);
        return ReflectionUtils.invokeMethod(accessor, record);
    }

    private static Method toStringOf(Class<?> type) {
        return ClassUtils.getMethod(type, "toString");
    }
}
