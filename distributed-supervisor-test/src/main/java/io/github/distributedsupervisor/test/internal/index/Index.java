package io.github.distributedsupervisor.test.internal.index;

import java.util.Collections;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sorts immutable rows into groups. Used by one thread at a time.
 *
 * @param <R> a row
 * @param <K> the key of a group
 * @param <E> stands for a row in its group, and gives the order there
 */
public final class Index<R, K extends Comparable<K>, E extends Comparable<E>> {

    private final NavigableMap<K, NavigableSet<E>> groups = new TreeMap<>();
    private final Function<R, @Nullable K> keyOf;
    private final Function<R, E> entryOf;

    /** @param keyOf returns null for a row that is left out */
    public Index(Function<R, @Nullable K> keyOf, Function<R, E> entryOf) {
        this.keyOf = keyOf;
        this.entryOf = entryOf;
    }

    public void add(R row) {
        K key = keyOf.apply(row);
        if (key != null) {
            groups.computeIfAbsent(key, any -> new TreeSet<>()).add(entryOf.apply(row));
        }
    }

    public void remove(R row) {
        K key = keyOf.apply(row);
        NavigableSet<E> group = key == null ? null : groups.get(key);
        if (group != null && group.remove(entryOf.apply(row)) && group.isEmpty()) {
            groups.remove(key);
        }
    }

    /** The keys that have a row. The caller must not change the result. */
    public NavigableSet<K> keys() {
        return groups.navigableKeySet();
    }

    /** The caller must not change the result. */
    public NavigableSet<E> of(K key) {
        NavigableSet<E> group = groups.get(key);
        return group == null ? Collections.emptyNavigableSet() : group;
    }
}
