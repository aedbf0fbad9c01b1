package io.github.distributedsupervisor.internal.state;

import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.lang.constant.Constable;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Currency;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Copies a state, or those of its parts that several entities would otherwise change together. */
@SuppressWarnings("ReferenceEquality") // sharing is a matter of identity
public final class StateCopies {

    private static final Logger LOG = LogText.logger(StateCopies.class);
    private static final int MAX_DEPTH = 8;
    private static final List<Object> EMPTY = List.of(
            Map.of(), Optional.empty(), Collections.emptyList(), Collections.emptySet(), Collections.emptyMap());

    /** The mutable parts of the static final fields of a class and its superclasses. */
    private static final ClassValue<Set<Object>> CONSTANTS = new ClassValue<>() {
        @Override
        protected Set<Object> computeValue(Class<?> type) {
            return mutableParts(fieldsOf(type)
                    .filter(field -> Modifier.isStatic(field.getModifiers()) && Modifier.isFinal(field.getModifiers()))
                    .flatMap(field -> Stream.ofNullable(read(field, null))));
        }
    };

    private static final ClassValue<List<Field>> COMPONENTS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return Stream.of(type.getRecordComponents())
                    .flatMap(each ->
                            fieldsOf(type).filter(field -> field.getName().equals(each.getName())))
                    .toList();
        }
    };

    private final Class<?> entity;
    private final MessageCodec codec;

    public StateCopies(Class<?> entity, MessageCodec codec) {
        this.entity = entity;
        this.codec = codec;
    }

    /** Restores a new entity from a copy, if its own {@code captureState} returns a mutable constant. */
    public <S> void separate(Stateful<S> stateful) {
        S initial;
        try {
            initial = Objects.requireNonNull(stateful.captureState());
        } catch (RuntimeException e) {
            return; // it may have no state before onStart
        }
        S own = withoutConstants(initial, null);
        if (own != initial) {
            stateful.restoreState(own);
        }
    }

    /** Copies a value as a save and a restore do. Returns the value itself if it is immutable or cannot be saved. */
    @SuppressWarnings("unchecked")
    <S> S copy(S value) {
        if (mutableParts(value, 0).findAny().isEmpty()) {
            return value;
        }
        try {
            byte[] bytes =
                    codec instanceof StateCodec own ? own.encodeAndReadBack(value, Object.class, any -> false) : null;
            return (S) Objects.requireNonNull(codec.decode(bytes != null ? bytes : codec.encode(value)));
        } catch (RuntimeException e) {
            LOG.debug("Cannot copy a state of {}; its save will report why", entity.getName(), e);
            return value;
        }
    }

    /**
     * Replaces constants by copies, also inside records. All other mutable objects keep their identity.
     *
     * @param constant counts in addition to the static final fields of the entity and of the classes in the state
     */
    @SuppressWarnings("unchecked")
    <S> S withoutConstants(S state, @Nullable Object constant) {
        Predicate<Object> isConstant = part -> CONSTANTS.get(entity).contains(part)
                || mutableParts(constant, 0).anyMatch(each -> each == part);
        return (S) replace(state, isConstant, 0);
    }

    private Object replace(Object value, Predicate<Object> ofHolders, int depth) {
        if (isImmutable(value)) {
            return value;
        }
        Predicate<Object> isConstant = ofHolders.or(CONSTANTS.get(value.getClass())::contains);
        if (!(value instanceof Record) || depth == MAX_DEPTH) {
            return isConstant.test(value) ? copy(value) : value;
        }
        List<Field> fields = COMPONENTS.get(value.getClass());
        List<@Nullable Object> components = new ArrayList<>();
        boolean replaced = false;
        for (Field field : fields) {
            Object given = read(field, value);
            Object own = given == null ? null : replace(given, isConstant, depth + 1);
            components.add(own);
            replaced |= own != given;
        }
        if (!replaced) {
            return value;
        }
        try {
            Constructor<?> canonical = value.getClass()
                    .getDeclaredConstructor(fields.stream().map(Field::getType).toArray(Class<?>[]::new));
            canonical.setAccessible(true);
            return canonical.newInstance(components.toArray());
        } catch (ReflectiveOperationException e) {
            return copy(value);
        }
    }

    /** Whether a transient field somewhere in a value is neither null nor zero. */
    public static boolean hasTransientValue(Object value) {
        return hasTransientValue(value, Collections.newSetFromMap(new IdentityHashMap<>()), 0);
    }

    private static boolean hasTransientValue(@Nullable Object value, Set<Object> seen, int depth) {
        if (value == null || isImmutable(value) || depth == MAX_DEPTH || !seen.add(value)) {
            return false;
        }
        Object content = value instanceof Map<?, ?> map
                ? map.values()
                : value instanceof Object[] array ? Arrays.asList(array) : value;
        if (content instanceof Collection<?> elements) {
            return elements.stream().anyMatch(each -> hasTransientValue(each, seen, depth + 1));
        }
        return fieldsOf(value.getClass())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .anyMatch(field -> Modifier.isTransient(field.getModifiers())
                        ? !Objects.equals(read(field, value), Array.get(Array.newInstance(field.getType(), 1), 0))
                        : hasTransientValue(read(field, value), seen, depth + 1));
    }

    private static Set<Object> mutableParts(Stream<Object> values) {
        Set<Object> parts = Collections.newSetFromMap(new IdentityHashMap<>());
        values.flatMap(value -> mutableParts(value, 0)).forEach(parts::add);
        return parts;
    }

    /** Returns the value itself if it may be mutable, and for a record those of its components. */
    private static Stream<Object> mutableParts(@Nullable Object value, int depth) {
        if (value == null || isImmutable(value)) {
            return Stream.empty();
        }
        if (!(value instanceof Record) && depth < MAX_DEPTH && hasOnlyImmutableFields(value, depth)) {
            return Stream.empty();
        }
        return value instanceof Record && depth < MAX_DEPTH
                ? COMPONENTS.get(value.getClass()).stream()
                        .flatMap(field -> mutableParts(read(field, value), depth + 1))
                : Stream.of(value);
    }

    /** Recognizes an immutable class of the application, whose constants may be compared by identity. */
    private static boolean hasOnlyImmutableFields(Object value, int depth) {
        Class<?> type = value.getClass();
        return !type.isArray()
                && !type.getModule().isNamed()
                && type.getSuperclass() == Object.class
                && fieldsOf(type)
                        .filter(field -> !Modifier.isStatic(field.getModifiers()))
                        .allMatch(field -> Modifier.isFinal(field.getModifiers())
                                && mutableParts(read(field, value), depth + 1)
                                        .findAny()
                                        .isEmpty());
    }

    private static boolean isImmutable(Object value) {
        return value instanceof Constable // a text, a boxed primitive or an enum
                || value.getClass().getPackageName().equals("java.math")
                || value.getClass().getPackageName().equals("java.time")
                || value instanceof UUID
                || value instanceof Currency
                || EMPTY.stream().anyMatch(each -> each == value)
                || (value instanceof Collection<?> elements
                        && value.getClass().getName().startsWith("java.util.ImmutableCollections")
                        && elements.stream().allMatch(Constable.class::isInstance));
    }

    /** Returns the declared and inherited fields, without those of the JDK. */
    private static Stream<Field> fieldsOf(@Nullable Class<?> type) {
        return type == null || type.getName().startsWith("java.")
                ? Stream.empty()
                : Stream.concat(
                        Stream.of(type.getDeclaredFields()).filter(Field::trySetAccessible),
                        fieldsOf(type.getSuperclass()));
    }

    private static @Nullable Object read(Field field, @Nullable Object holder) {
        try {
            return field.get(holder);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
