package io.github.distributedsupervisor.internal.codec;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Completes a value whose objects refer back to each other, after all of them were read. A record or an immutable
 * collection does not exist until its parts are read, and an object that is half read can have another hash code.
 */
final class Cycles {

    /** Stands for an object that does not exist yet. */
    record Later(int id) {}

    private final IntFunction<@Nullable Object> objects;
    private final List<Runnable> assignments = new ArrayList<>();
    private final List<Runnable> fills = new ArrayList<>();
    private final Set<Object> incomplete = Collections.newSetFromMap(new IdentityHashMap<>());

    /** @param objects gives the object with a number */
    Cycles(IntFunction<@Nullable Object> objects) {
        this.objects = objects;
    }

    static Unfit unbreakable(String where) {
        return new Unfit(where + " is part of a cycle of references that cannot be built again; put a field of an"
                + " ordinary class or a mutable collection into the cycle, or refer by key");
    }

    void assign(Later later, Consumer<@Nullable Object> field) {
        assignments.add(() -> field.accept(objects.apply(later.id())));
    }

    /** Notes a container that does not have its elements yet. */
    void lacksElements(Object container) {
        incomplete.add(container);
    }

    boolean isIncomplete(@Nullable Object container) {
        return incomplete.contains(container);
    }

    /** Fills a container as far as possible now, for the constructor of a record, and again at the end. */
    void fill(Object container, @Nullable Object[] elements) {
        if (canFill(container, elements)) {
            incomplete.remove(container);
        } else {
            incomplete.add(container);
        }
        fills.add(() -> {
            for (int i = 0; i < elements.length; i++) {
                elements[i] = elements[i] instanceof Later later ? objects.apply(later.id()) : elements[i];
            }
            if (!JdkForm.fill(container, elements)) {
                throw unbreakable("a " + container.getClass().getSimpleName());
            }
        });
    }

    private static boolean canFill(Object container, @Nullable Object[] elements) {
        for (Object element : elements) {
            if (element instanceof Later) {
                return false;
            }
        }
        try {
            return JdkForm.fill(container, elements);
        } catch (RuntimeException e) {
            return false; // hashCode or compareTo has met a field that is not read yet
        }
    }

    /** Checks at the end that a set or a map, which cannot be filled again, still finds its elements. */
    void checkLater(@Nullable Object value) {
        Collection<?> keys = value instanceof Map<?, ?> map ? map.keySet() : value instanceof Set<?> set ? set : null;
        if (keys != null) {
            fills.add(() -> {
                if (!keys.stream().allMatch(keys::contains)) {
                    throw unbreakable("an immutable or copied set or map");
                }
            });
        }
    }

    void complete() {
        assignments.forEach(Runnable::run);
        fills.forEach(Runnable::run);
    }
}
