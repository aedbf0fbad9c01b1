package io.github.distributedsupervisor.internal.calls.content;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the size of an immutable message in bytes, without encoding it. A part counts once for each reference to it, and
 * the counting ends at {@link #LARGE}, so its time is bounded however many parts the records share.
 */
final class Footprint {

    /** A message of at least this size is not measured to its end. */
    static final long LARGE = 128 * 1024;

    /** A message with more levels of records counts as {@link #LARGE}. */
    private static final int DEPTH = 5;

    private static final int COMPONENT = 32;

    /** The size of a record without its texts and nested records, and the fields that hold those. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Parts(long size, Field[] further) {}

    private static final ClassValue<Parts> PARTS = new ClassValue<>() {
        @Override
        protected Parts computeValue(Class<?> type) {
            List<Field> all = Stream.of(type.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .toList();
            Field[] further = all.stream()
                    .filter(field ->
                            field.getType() == String.class || field.getType().isRecord())
                    .toArray(Field[]::new);
            return Stream.of(further).allMatch(Field::trySetAccessible)
                    ? new Parts((long) COMPONENT * all.size(), further)
                    : new Parts(LARGE, new Field[0]);
        }
    };

    private Footprint() {}

    /** Takes an immutable value, or the array of a call that has only such values. */
    static long of(@Nullable Object message) {
        if (!(message instanceof Object[] call)) {
            return add(0, message, DEPTH);
        }
        long sum = 0;
        for (Object part : call) {
            sum = add(sum, part, DEPTH);
        }
        return sum;
    }

    private static long add(long before, @Nullable Object value, int depth) {
        if (value instanceof String text) {
            return before + text.length();
        }
        if (value instanceof BigInteger number) {
            return before + number.bitLength() / Byte.SIZE;
        }
        if (value instanceof BigDecimal number) {
            return add(before, number.unscaledValue(), depth);
        }
        if (!(value instanceof Record)) {
            return before;
        }
        if (depth == 0 || before >= LARGE) {
            return before + LARGE;
        }
        Parts parts = PARTS.get(value.getClass());
        long sum = before + parts.size();
        try {
            for (Field field : parts.further()) {
                sum = add(sum, field.get(value), depth - 1);
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e); // cannot happen: the field was made accessible
        }
        return sum;
    }
}
