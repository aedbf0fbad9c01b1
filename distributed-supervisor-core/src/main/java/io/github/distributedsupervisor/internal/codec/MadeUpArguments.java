package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.codec.Layout.Member;
import java.lang.reflect.Constructor;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Guesses the initial value of a new field when no constructor takes the saved values. One is called with small and with
 * large made-up arguments. A value that all these objects have is taken not to depend on the arguments. That can be wrong,
 * so strict mode does not use it.
 */
final class MadeUpArguments {

    private static final int DEEPEST = 3;

    private MadeUpArguments() {}

    /**
     * Finds the initial value of a field.
     *
     * @param same whether two values have the same content
     * @return gives a new value each time; null when the field has no known initial value
     */
    static @Nullable Supplier<@Nullable Object> of(Class<?> type, Member member, BiPredicate<Object, Object> same) {
        for (Constructor<?> constructor : constructorsOf(type)) {
            Object one = trial(constructor, 1, member);
            Object other = trial(constructor, 2, member);
            Object third = trial(constructor, 3, member); // a constructor may reject what is this large
            if (one != null
                    && other != null
                    && !Objects.equals(one, Types.zero(member.field().getType()))
                    && same.test(one, other)
                    && (third == null || same.test(one, third))) {
                return one == other || member.field().getType().isPrimitive()
                        ? () -> one
                        : () -> trial(constructor, 1, member);
            }
        }
        return null;
    }

    private static @Nullable Object trial(Constructor<?> constructor, int round, Member member) {
        Object object = construct(constructor, round, DEEPEST);
        return object == null ? null : member.access().get(object);
    }

    private static @Nullable Object construct(Constructor<?> constructor, int round, int depth) {
        Object[] arguments = Stream.of(constructor.getParameterTypes())
                .map(type -> madeUp(type, round, depth))
                .toArray();
        try {
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException | RuntimeException e) {
            return null;
        }
    }

    static List<Constructor<?>> constructorsOf(Class<?> type) {
        return Stream.of(type.getDeclaredConstructors())
                .filter(Constructor::trySetAccessible)
                .sorted(Comparator.<Constructor<?>>comparingInt(Constructor::getParameterCount)
                        .thenComparing(Constructor::toString))
                .toList();
    }

    private static @Nullable Object madeUp(Class<?> type, int round, int depth) {
        if (type.isRecord() && depth > 0) { // other classes may open something when they are constructed
            List<Constructor<?>> constructors = constructorsOf(type);
            return constructors.isEmpty()
                    ? null
                    : construct(constructors.get(constructors.size() - 1), round, depth - 1);
        }
        if (type.isEnum() && type.getEnumConstants().length > 0) {
            return type.getEnumConstants()[(round - 1) % type.getEnumConstants().length];
        }
        // far apart, so that a comparison with a threshold is likely to tell them apart
        int number = round == 1 ? 1 : round == 2 ? 100 : Integer.MAX_VALUE;
        List<@Nullable Object> elements = Collections.nCopies(round - 1, null);
        Map<@Nullable Object, @Nullable Object> entries = new HashMap<>();
        elements.forEach(each -> entries.put(each, each));
        Set<@Nullable Object> set = new HashSet<>(elements);
        return Stream.of(
                        Types.converted(number, type),
                        "x".repeat(round * round * round),
                        round == 1,
                        (char) number,
                        new UUID(number, number),
                        Instant.ofEpochSecond(number),
                        LocalDate.ofEpochDay(number),
                        Duration.ofSeconds(number),
                        new ArrayList<>(elements),
                        set,
                        entries)
                .filter(Types.boxed(type)::isInstance)
                .findFirst()
                .orElse(null);
    }
}
