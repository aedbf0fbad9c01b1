package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.lang.constant.Constable;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Currency;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Copies a state, or those of its parts that several entities would otherwise change together. */
@SuppressWarnings("ReferenceEquality") // sharing is a matter of identity
public final class StateCopies {

    private static final Logger LOG = LogText.logger(StateCopies.class);
    /** How deep the search for transient values goes. */
    private static final int MAX_DEPTH = 8;

    /** A state with more levels cannot be saved. */
    private static final int DEEPEST = 100;

    private static final List<Object> EMPTY = List.of(
            Map.of(), Optional.empty(), Collections.emptyList(), Collections.emptySet(), Collections.emptyMap());

    private static final Set<Class<?>> SIMPLE = Set.of(
            String.class,
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            BigInteger.class,
            BigDecimal.class,
            UUID.class,
            Currency.class);

    /** The mutable parts of the static final fields of a class and its superclasses. */
    private static final ClassValue<Set<Object>> CONSTANTS = new ClassValue<>() {
        @Override
        protected Set<Object> computeValue(Class<?> type) {
            return mutableParts(fieldsOf(type)
                    .filter(field -> Modifier.isStatic(field.getModifiers()) && Modifier.isFinal(field.getModifiers()))
                    .flatMap(field -> Stream.ofNullable(Layout.valueOf(field, null))));
        }
    };

    /** The fields of an object. Those of a record have the order of its constructor's parameters. */
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            if (!type.isRecord()) {
                return fieldsOf(type)
                        .filter(field -> !Modifier.isStatic(field.getModifiers()))
                        .toList();
            }
            return Stream.of(type.getRecordComponents())
                    .flatMap(each ->
                            fieldsOf(type).filter(field -> field.getName().equals(each.getName())))
                    .toList();
        }
    };

    /** Whether the types of its components alone show that no object of a class can change. */
    private static final ClassValue<Boolean> FROZEN = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return isFrozenClass(type, new HashSet<>());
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
    public <S> S copy(S value) {
        if (!isMutable(value)) {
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
    public <S> S withoutConstants(S state, @Nullable Object constant) {
        if (FROZEN.get(state.getClass()) || isImmutable(state)) {
            return state;
        }
        Set<Object> parts = partsOf(state, Record.class::isInstance);
        if (parts.stream().allMatch(Record.class::isInstance)) {
            return state;
        }
        Set<Object> constants = mutableParts(Stream.ofNullable(constant));
        constants.addAll(CONSTANTS.get(entity));
        parts.forEach(part -> constants.addAll(CONSTANTS.get(part.getClass())));
        return parts.stream().anyMatch(constants::contains)
                ? (S) replace(state, constants, new IdentityHashMap<>(), 0)
                : state;
    }

    /** @param records what has become of each record so far, so that one that is shared stays shared */
    private Object replace(Object value, Set<Object> constants, IdentityHashMap<Object, Object> records, int depth) {
        if (!(value instanceof Record) || depth == DEEPEST) {
            return constants.contains(value) ? copy(value) : value;
        }
        Object result = records.get(value);
        if (result == null) {
            result = withComponents(value, given -> replace(given, constants, records, depth + 1));
            records.put(value, result);
        }
        return result;
    }

    private Object withComponents(Object value, UnaryOperator<Object> change) {
        List<Field> fields = FIELDS.get(value.getClass());
        List<@Nullable Object> components = new ArrayList<>();
        boolean replaced = false;
        for (Field field : fields) {
            Object given = Layout.valueOf(field, value);
            Object own = given == null ? null : change.apply(given);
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

    /**
     * Whether a value can never change, because it has only simple values, records, and collections such as those of {@code List.of}.
     *
     * @param most so many objects are visited at most, because a shared one is visited for each way to it
     */
    public static boolean isFrozen(Object value, int most) {
        List<@Nullable Object> open = new ArrayList<>();
        open.add(value);
        for (int left = most; left > 0 && !open.isEmpty(); left--) {
            Object next = open.remove(open.size() - 1);
            if (next != null && !FROZEN.get(next.getClass()) && !(next instanceof Enum) && !addFinalParts(next, open)) {
                return false;
            }
        }
        return open.isEmpty();
    }

    /** Returns false for a value whose parts may be replaced. */
    private static boolean addFinalParts(Object value, List<@Nullable Object> parts) {
        Class<?> type = value.getClass();
        boolean isFixed = type.getName().startsWith("java.util.ImmutableCollections$");
        if (value instanceof Record && !type.getModule().isNamed()) {
            FIELDS.get(type).forEach(field -> parts.add(Layout.valueOf(field, value)));
        } else if (isFixed && value instanceof Collection<?> elements) {
            parts.addAll(elements);
        } else if (isFixed && value instanceof Map<?, ?> entries) {
            parts.addAll(entries.keySet());
            parts.addAll(entries.values());
        } else {
            return false;
        }
        return true;
    }

    /** @param seen the records that are being checked, or were */
    private static boolean isFrozenClass(Class<?> type, Set<Class<?>> seen) {
        if (type.isRecord()) {
            return !seen.add(type)
                    || Stream.of(type.getRecordComponents()).allMatch(each -> isFrozenClass(each.getType(), seen));
        }
        return type.isPrimitive()
                || type.isEnum()
                || SIMPLE.contains(type)
                || (!type.isArray()
                        && type.getPackageName().equals("java.time")
                        && Modifier.isFinal(type.getModifiers()));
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
                        ? !Objects.equals(Layout.valueOf(field, value), Types.zero(field.getType()))
                        : hasTransientValue(Layout.valueOf(field, value), seen, depth + 1));
    }

    /** Returns each value that may be mutable, and for a record those of its components. */
    private static Set<Object> mutableParts(Stream<Object> values) {
        Set<Object> parts = Collections.newSetFromMap(new IdentityHashMap<>(4));
        values.flatMap(value -> partsOf(value, Record.class::isInstance).stream())
                .filter(part -> !(part instanceof Record) && isMutable(part))
                .forEach(parts::add);
        return parts;
    }

    /** False also for an immutable class of the application, whose constants may be compared by identity. */
    private static boolean isMutable(Object value) {
        return !partsOf(value, StateCopies::hasOnlyFinalFields).stream().allMatch(StateCopies::hasOnlyFinalFields);
    }

    private static boolean hasOnlyFinalFields(Object value) {
        Class<?> type = value.getClass();
        return value instanceof Record
                || (!type.isArray()
                        && !type.getModule().isNamed()
                        && type.getSuperclass() == Object.class
                        && FIELDS.get(type).stream().allMatch(field -> Modifier.isFinal(field.getModifiers())));
    }

    /** Returns a value and what the fields of the opened objects hold, each once, without the simple values. */
    private static Set<Object> partsOf(Object value, Predicate<Object> opens) {
        Set<Object> parts = Collections.newSetFromMap(new IdentityHashMap<>(4));
        List<@Nullable Object> open = new ArrayList<>();
        open.add(value);
        while (!open.isEmpty()) {
            Object next = open.remove(open.size() - 1);
            if (next != null && !isImmutable(next) && parts.add(next) && opens.test(next)) {
                FIELDS.get(next.getClass()).forEach(field -> open.add(Layout.valueOf(field, next)));
            }
        }
        return parts;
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
}
