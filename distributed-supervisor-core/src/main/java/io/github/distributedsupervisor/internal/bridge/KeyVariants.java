package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.internal.bridge.KeyRows.First;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Orders the events of unequal keys that have the same text, such as {@code ("a, b", "c")} and {@code ("a", "b, c")}. Pure functions.
 *
 * <p>They share their hash in the table, because release 0.7.0 stores and orders them by that alone. Their <i>variants</i> tell
 * them apart. An event without a variant may belong to each of these keys, so it waits for all earlier events of its hash, and all
 * later ones wait for it.
 */
public final class KeyVariants {

    /** Stands for no variant. All variants are above it. */
    public static final long ANY = 0;

    private KeyVariants() {}

    /**
     * An event with the hash.
     *
     * @param holds false for a due event of the listener; true for what makes later events {@linkplain First#follows follow}. An event
     *     that is both comes twice
     */
    public record Row(long id, long variant, boolean hasFailed, boolean holds) {}

    /** Returns the first events of each variant. The rows ascend by their ids, and of two with one id, the due one comes first. */
    public static List<First> firstOfEach(long key, List<Row> rows, int perKey) {
        List<First> first = new ArrayList<>();
        Set<Long> held = new HashSet<>();
        Map<Long, Integer> taken = new HashMap<>();
        for (Row row : rows) {
            if (row.holds()) {
                held.add(row.variant());
            } else if (row.variant() == ANY) {
                return first.isEmpty() ? List.of(new First(key, row.id(), row.hasFailed(), !held.isEmpty())) : first;
            } else if (taken.merge(row.variant(), 1, Integer::sum) <= perKey) {
                boolean follows = held.contains(row.variant()) || held.contains(ANY);
                first.add(new First(key, row.id(), row.hasFailed(), follows, row.variant()));
            }
        }
        return first;
    }

    /** Whether two events with one hash may have the same key. */
    public static boolean mayBeEqual(long variant, long other) {
        return variant == ANY || other == ANY || variant == other;
    }
}
