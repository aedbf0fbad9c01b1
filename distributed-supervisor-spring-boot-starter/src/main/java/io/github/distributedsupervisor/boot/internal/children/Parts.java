package io.github.distributedsupervisor.boot.internal.children;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The description of an exception as nested lists, which every codec can send. */
record Parts(List<?> values) {

    static List<@Nullable Object> list(@Nullable Object... values) {
        return new ArrayList<>(Arrays.asList(values));
    }

    static Parts of(@Nullable Object list) {
        return new Parts((List<?>) Objects.requireNonNull(list));
    }

    @Nullable
    Object value(int index) {
        return values.get(index);
    }

    String text(int index) {
        return (String) Objects.requireNonNull(value(index));
    }

    @Nullable
    String optionalText(int index) {
        return (String) value(index);
    }

    @Nullable
    Integer number(int index) {
        return (Integer) value(index);
    }

    boolean flag(int index) {
        return Boolean.TRUE.equals(value(index));
    }

    /** A part that is a list. */
    Parts at(int index) {
        return of(value(index));
    }

    /** The parts, if all are lists. */
    List<Parts> each() {
        return values.stream().map(Parts::of).toList();
    }
}
