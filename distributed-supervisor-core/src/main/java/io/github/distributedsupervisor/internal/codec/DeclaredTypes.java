package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.codec.Layout.Member;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks a value of the earlier format. Fory 1.6 sets some fields without a cast, so after a change of a class they can hold
 * an object of another type, whose memory the application would then misread.
 */
final class DeclaredTypes {

    private DeclaredTypes() {}

    /** Throws an exception unless each field in the value holds what its type allows. */
    static void require(@Nullable Object value) {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<@Nullable Object> open = new ArrayList<>();
        open.add(value);
        while (!open.isEmpty()) {
            Object next = open.remove(open.size() - 1);
            if (next != null && !Types.isSimple(next) && seen.add(next)) {
                addFields(next, open);
                addElements(next, open);
            }
        }
    }

    private static void addFields(Object object, List<@Nullable Object> open) {
        if (object.getClass().isArray() || Layout.isOfJdk(object.getClass())) {
            return;
        }
        for (Member member : Layout.of(object.getClass()).members) {
            Object content = member.access().get(object);
            if (content != null && !member.boxed().isInstance(content)) {
                throw new InvalidMessageException(
                        "cannot decode a message: the field '" + member.slot().name() + "' of "
                                + object.getClass().getName() + " cannot hold a "
                                + content.getClass().getName() + "; give it its earlier type again",
                        null);
            }
            open.add(content);
        }
    }

    private static void addElements(Object object, List<@Nullable Object> open) {
        try {
            if (object instanceof Object[] array) {
                open.addAll(Arrays.asList(array));
            } else if (object instanceof Optional<?> optional) {
                optional.ifPresent(open::add);
            } else if (object instanceof Collection<?> elements) {
                open.addAll(elements);
            } else if (object instanceof Map<?, ?> entries) {
                open.addAll(entries.keySet());
                open.addAll(entries.values());
            }
        } catch (RuntimeException e) {
            // a container of the application that refuses to list its elements is checked by its fields
        }
    }
}
