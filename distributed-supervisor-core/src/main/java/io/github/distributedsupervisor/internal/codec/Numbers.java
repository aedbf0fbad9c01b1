package io.github.distributedsupervisor.internal.codec;

import java.util.Arrays;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/** Numbers objects by identity, from 0. Most messages have a few, for which a search is much faster than hashing. */
final class Numbers {

    private static final int FEW = 16;

    private final @Nullable Object[] first = new Object[FEW];
    private @Nullable IdentityHashMap<Object, Integer> others;
    private int count;

    /** The number of an object; -1 when it has none. */
    int of(Object object) {
        for (int i = Math.min(count, FEW) - 1; i >= 0; i--) {
            if (first[i] == object) {
                return i;
            }
        }
        return others == null ? -1 : others.getOrDefault(object, -1);
    }

    /** Gives an object the next number. */
    int add(Object object) {
        if (count < FEW) {
            first[count] = object;
        } else {
            others = others == null ? new IdentityHashMap<>() : others;
            others.put(object, count);
        }
        return count++;
    }

    void clear() {
        Arrays.fill(first, 0, Math.min(count, FEW), null);
        others = null;
        count = 0;
    }
}
