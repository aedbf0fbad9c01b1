package io.github.distributedsupervisor.internal.codec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * How a value of the JDK is taken apart and made again; {@link JdkForms} has them all.
 *
 * @param name stands for the form in stored data, so it never changes
 * @param parts what is needed to make the value
 * @param filled whether the value is an array, a collection or a map that gets its elements after it was made. Only such
 *     a value can be reached from its own elements
 */
record JdkForm(
        String name,
        Predicate<Class<?>> takes,
        Function<Object, @Nullable Object[]> parts,
        Function<@Nullable Object[], Object> make,
        boolean filled) {

    /** The elements; of a map, each key and then its value. */
    static @Nullable Object[] elementsOf(Object container) {
        if (container instanceof Map<?, ?> map) {
            List<@Nullable Object> elements = new ArrayList<>(2 * map.size());
            map.forEach((key, value) -> {
                elements.add(key);
                elements.add(value);
            });
            return elements.toArray();
        }
        return container instanceof Collection<?> collection ? collection.toArray() : (Object[]) container;
    }

    /** Replaces the elements. Returns false when some were taken for duplicates. */
    @SuppressWarnings("unchecked")
    static boolean fill(Object container, @Nullable Object[] elements) {
        if (container instanceof Object[] array) {
            System.arraycopy(elements, 0, array, 0, elements.length);
            return true;
        }
        if (container instanceof Map<?, ?>) {
            Map<@Nullable Object, @Nullable Object> map = (Map<@Nullable Object, @Nullable Object>) container;
            map.clear();
            for (int i = 0; i < elements.length; i += 2) {
                map.put(elements[i], elements[i + 1]);
            }
            return 2 * map.size() == elements.length;
        }
        Collection<@Nullable Object> collection = (Collection<@Nullable Object>) container;
        collection.clear();
        collection.addAll(Arrays.asList(elements));
        return collection.size() == elements.length;
    }
}
