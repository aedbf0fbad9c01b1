package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.codec.Layout.Member;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The value of one field of an object. It equals that of each object of the same class with the same saved value there. */
@SuppressWarnings("ReferenceEquality") // a layout has each member once
final class Trait {

    private final @Nullable Member member;
    private final Class<?> type;
    private final @Nullable Object value;
    private final Copies copies;

    private Trait(Object object, @Nullable Member member, Copies copies) {
        this.member = member;
        this.type = object.getClass();
        this.value = member == null ? null : member.access().get(object);
        this.copies = copies;
    }

    /** The first field, which is the key of an element. */
    static Trait keyOf(Object object, Copies copies) {
        return new Trait(object, Layout.of(object.getClass()).first, copies);
    }

    /** The other fields that have simple values. */
    static List<Trait> othersOf(Object object, Copies copies) {
        Layout layout = Layout.of(object.getClass());
        return layout.members.stream()
                .filter(member -> member != layout.first)
                .map(member -> new Trait(object, member, copies))
                .filter(trait -> trait.value != null && Types.isSimple(trait.value))
                .toList();
    }

    /** The traits that only one of these objects has, with that object. */
    static Map<Trait, Object> unique(Collection<Object> objects, Function<Object, List<Trait>> of) {
        Map<Trait, Object> owners = new HashMap<>();
        Object several = new Object();
        for (Object object : objects) {
            of.apply(object).forEach(trait -> owners.merge(trait, object, (one, other) -> several));
        }
        owners.values().removeIf(owner -> owner == several);
        return owners;
    }

    /** Whether unrelated objects often share such a value, as they do a quantity, a rank or a status. */
    boolean isWeak() {
        return value == null || value instanceof Number || value instanceof Boolean || value instanceof Enum;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Trait trait
                && type == trait.type
                && member == trait.member
                && ((value == null || Types.isSimple(value))
                        ? Objects.equals(value, trait.value)
                        : copies.areSame(value, trait.value));
    }

    @Override
    public int hashCode() {
        Stream<?> parts = value instanceof Collection<?> elements
                ? elements.stream()
                : value instanceof Map<?, ?> map
                        ? map.keySet().stream()
                        : value instanceof Optional<?> optional ? optional.stream() : Stream.ofNullable(value);
        return 31 * System.identityHashCode(member)
                + parts.mapToInt(Contents::fingerprintOf).sum();
    }
}
