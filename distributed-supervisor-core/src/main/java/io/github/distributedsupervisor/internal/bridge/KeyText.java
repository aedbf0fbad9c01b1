package io.github.distributedsupervisor.internal.bridge;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The key of an event, as it is stored. Waiting events have both parts, so their calculation must not change.
 *
 * @param variant tells this key from others with the same text; see {@link KeyVariants}
 */
public record KeyText(String text, long variant) {

    /**
     * Describes a value without a {@linkplain #flawOf flaw}. Runs user code.
     *
     * @param hasFixedParts whether each key of its listener has as many parts as this list or map
     */
    public static KeyText of(Object value, boolean hasFixedParts) {
        return new KeyText(
                value instanceof Enum<?> constant ? constant.name() : value.toString(),
                !showsItsParts(value) || isPlain(value, hasFixedParts)
                        ? KeyVariants.ANY
                        : KeyRows.hashOf(shapeOf(value)));
    }

    /** Whether no other value of its kind can have its text. */
    private static boolean isPlain(Object value, boolean hasFixedParts) {
        if (!showsItsParts(value)) {
            return value.toString().indexOf(',') < 0;
        }
        return (hasFixedParts || value instanceof Record || value instanceof Optional)
                && partsOf(value).allMatch(part -> part == null || isPlain(part, false));
    }

    /** Says where each part begins and ends in the text. */
    private static String shapeOf(@Nullable Object value) {
        return value != null && showsItsParts(value)
                ? partsOf(value).map(KeyText::shapeOf).collect(Collectors.joining(",", "(", ")"))
                : Integer.toString(String.valueOf(value).length());
    }

    /** A class with a text of its own decides by itself which keys are equal. */
    private static boolean showsItsParts(Object value) {
        if (value instanceof Collection<?> elements) {
            return value.toString().equals(new ArrayList<>(elements).toString());
        } else if (value instanceof Map<?, ?> map) {
            return value.toString().equals(new LinkedHashMap<>(map).toString());
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return value.toString().equals(entry.getKey() + "=" + entry.getValue());
        }
        return value instanceof Optional || hasGeneratedText(value);
    }

    /** Whether a class has a text of its own. That of {@link Object} differs for each instance. */
    public static boolean isDeclaredBy(Class<?> type) {
        return toStringOf(type).getDeclaringClass() != Object.class;
    }

    /** Describes the value, or the first of its parts, whose text would split one key or merge several. Runs user code. */
    public static Optional<String> flawOf(@Nullable Object value) {
        if (value == null) {
            return Optional.of("null. Give that part a value, or a default with ?:");
        }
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
                .flatMap(part -> flawOf(part).stream())
                .findFirst()
                .or(() -> StandardCharsets.UTF_8.newEncoder().canEncode(value.toString())
                        ? Optional.empty()
                        : Optional.of("half of a surrogate pair. Cut texts only between whole characters"));
    }

    private static Stream<? extends @Nullable Object> partsOf(Object value) {
        if (value instanceof Collection<?> elements) {
            return elements.stream();
        } else if (value instanceof Map<?, ?> map) {
            return Stream.concat(map.keySet().stream(), map.values().stream());
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return Stream.of(entry.getKey(), entry.getValue());
        } else if (value instanceof Optional<?> optional) {
            return optional.stream();
        }
        List<RecordComponent> components =
                hasGeneratedText(value) ? List.of(value.getClass().getRecordComponents()) : List.of();
        return components.stream().map(component -> read(component, value));
    }

    /** The compiler declares the {@code toString()} that it generates as final. */
    private static boolean hasGeneratedText(Object value) {
        return value instanceof Record
                && Modifier.isFinal(toStringOf(value.getClass()).getModifiers());
    }

    private static @Nullable Object read(RecordComponent component, Object record) {
        try {
            Method accessor = component.getAccessor();
            var unused = accessor.trySetAccessible();
            return accessor.invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot read the part '" + component.getName() + "' of a key", e);
        }
    }

    private static Method toStringOf(Class<?> type) {
        try {
            return type.getMethod("toString");
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(type + " is no class", e);
        }
    }
}
