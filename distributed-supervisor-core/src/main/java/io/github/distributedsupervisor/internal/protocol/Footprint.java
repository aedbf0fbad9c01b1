package io.github.distributedsupervisor.internal.protocol;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the size of an immutable message in bytes. Such a message is passed by reference and never encoded. Only
 * its texts and big numbers can be large, so only these are added up.
 */
final class Footprint {

    /**
     * How many levels of nested records are counted. Without a limit, a linked list of records could take very long.
     */
    private static final int DEPTH = 4;

    /** A message with more levels gets at least this size. */
    static final long UNKNOWN = Integer.MAX_VALUE;

    private static final ClassValue<Field[]> LARGE = new ClassValue<>() {
        @Override
        protected Field[] computeValue(Class<?> type) {
            return type.isRecord() ? largeFieldsOf(type) : new Field[0];
        }
    };

    private Footprint() {}

    private static Field[] largeFieldsOf(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Field field : type.getDeclaredFields()) {
            Class<?> held = field.getType();
            boolean large =
                    held == String.class || held == BigInteger.class || held == BigDecimal.class || held.isRecord();
            if (large && !Modifier.isStatic(field.getModifiers())) {
                try {
                    field.setAccessible(true);
                    fields.add(field);
                } catch (RuntimeException e) {
                    // the module does not open the field: it counts as 0
                }
            }
        }
        return fields.toArray(Field[]::new);
    }

    static long of(@Nullable Object message) {
        return of(message, DEPTH);
    }

    private static long of(@Nullable Object value, int depth) {
        if (value instanceof String text) {
            return text.length();
        }
        if (value instanceof BigInteger number) {
            return number.bitLength() / Byte.SIZE;
        }
        if (value instanceof BigDecimal number) {
            return number.unscaledValue().bitLength() / Byte.SIZE;
        }
        if (value == null) {
            return 0;
        }
        if (depth == 0) {
            return LARGE.get(value.getClass()).length == 0 ? 0 : UNKNOWN;
        }
        long sum = 0;
        if (value instanceof Object[] call) {
            for (Object part : call) {
                sum += of(part, depth - 1);
            }
            return sum;
        }
        try {
            for (Field field : LARGE.get(value.getClass())) {
                sum += of(field.get(value), depth - 1);
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e); // cannot happen: the field was made accessible
        }
        return sum;
    }
}
