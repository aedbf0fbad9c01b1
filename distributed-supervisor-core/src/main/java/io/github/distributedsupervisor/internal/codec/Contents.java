package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.codec.Layout.Member;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** What a {@link Comparison} needs to know about objects besides their saved fields. */
final class Contents {

    private static final int FINGERPRINT_DEPTH = 3;

    private Contents() {}

    static boolean areContainers(Object one, Object other) {
        return (one instanceof Collection && other instanceof Collection)
                || (one instanceof Map && other instanceof Map)
                || (one instanceof Object[] && other instanceof Object[]);
    }

    static boolean keepsOrder(Object container) {
        return (container instanceof Queue
                        && Layout.isOfJdk(container.getClass())
                        && !(container instanceof PriorityQueue || container instanceof PriorityBlockingQueue))
                || container instanceof List
                || container instanceof Object[]
                || container instanceof Deque
                || container instanceof LinkedHashSet
                || container instanceof LinkedHashMap
                || container instanceof SortedSet
                || container instanceof SortedMap;
    }

    /** The data, besides elements, that a value has as an object of the given class; null when that is not known. */
    @SuppressWarnings("JavaUtilDate")
    static @Nullable Object @Nullable [] partsOf(Class<?> type, Object value) {
        JdkForm form = Modifier.isAbstract(type.getModifiers()) ? null : JdkForms.of(type);
        if (form != null) {
            return form.parts().apply(value);
        }
        if (value instanceof Throwable thrown) {
            return new Object[] {thrown.getMessage(), thrown.getCause(), thrown.getSuppressed()};
        }
        if (value instanceof Date date) {
            return new Object[] {date.getTime()};
        }
        if (type.isHidden()) {
            return capturedBy(value);
        }
        // these have no equals, or one that asks the name service
        boolean shownAsText = type == StringBuilder.class
                || type == StringBuffer.class
                || type == URL.class
                || type == AtomicBoolean.class
                || type == AtomicInteger.class
                || type == AtomicLong.class;
        return shownAsText ? new Object[] {value.toString()} : null;
    }

    private static @Nullable Object[] capturedBy(Object lambda) {
        List<@Nullable Object> captured = new ArrayList<>();
        for (Field field : lambda.getClass().getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
                captured.add(Layout.valueOf(field, lambda));
            }
        }
        return captured.toArray();
    }

    static boolean isMutableContainer(Object value) {
        JdkForm form = JdkForms.of(value.getClass());
        return form != null && form.filled();
    }

    /** A value and the objects to which it refers, by identity. */
    static Set<Object> reachableFrom(Object value) {
        Set<Object> found = Collections.newSetFromMap(new IdentityHashMap<>());
        List<@Nullable Object> open = new ArrayList<>(List.of(value));
        while (!open.isEmpty()) {
            Object next = open.remove(open.size() - 1);
            if (next == null || Types.isSimple(next) || !found.add(next)) {
                continue;
            }
            Class<?> type = next.getClass();
            if (type.isArray() || type.isHidden() || Layout.isOfJdk(type)) {
                Collections.addAll(open, Objects.requireNonNullElse(partsOf(type, next), JdkForms.NONE));
                Collections.addAll(open, isMutableContainer(next) ? JdkForm.elementsOf(next) : JdkForms.NONE);
            } else {
                Layout.of(type)
                        .members
                        .forEach(member -> open.add(member.access().get(next)));
            }
        }
        return found;
    }

    static boolean definesEquals(Class<?> type) {
        try {
            return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Whether a simple field is empty in the copy only, and is not a cache of the hash code or the text. */
    @SuppressWarnings("ReturnValueIgnored") // the calls fill the caches
    static boolean losesSimpleField(Layout layout, Object original, Object copy) {
        BooleanSupplier loses = () -> layout.members.stream()
                .anyMatch(
                        member -> !member.slot().isComposed() && member.isEmptyIn(copy) && !member.isEmptyIn(original));
        if (!loses.getAsBoolean()) {
            return false;
        }
        copy.hashCode();
        copy.toString();
        return loses.getAsBoolean();
    }

    /** A number that a value and its equal copy share. It runs no code of the application. */
    static int fingerprintOf(@Nullable Object value) {
        return fingerprintOf(value, FINGERPRINT_DEPTH);
    }

    private static int fingerprintOf(@Nullable Object value, int depth) {
        if (value == null || Types.isSimple(value)) {
            return Objects.hashCode(value);
        }
        Class<?> type = value.getClass();
        if (depth == 0
                || type.isHidden()
                || Layout.isOfJdk(type)
                || areContainers(value, value)
                || Layout.of(type).serializesItself) {
            return 0;
        }
        int fingerprint = 0;
        for (Member member : Layout.of(type).members) {
            fingerprint = 31 * fingerprint + fingerprintOf(member.access().get(value), depth - 1);
        }
        return fingerprint;
    }
}
