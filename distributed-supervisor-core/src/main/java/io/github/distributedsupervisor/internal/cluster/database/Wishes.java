package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.internal.records.LeaseRow;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The entities that this process wants from holders that it cannot reach, the oldest wish first. Any thread. */
final class Wishes {

    /** A caller that still waits repeats its wish several times within this time. */
    private static final long KEPT_MILLIS = 1_000;

    private final Map<String, Wish> open = new LinkedHashMap<>();

    private record Wish(String holder, long askedMillis) {}

    /** Returns whether the row of this process lacks the wish. */
    synchronized boolean add(String name, String holder, long nowMillis) {
        Wish before = open.put(name, new Wish(holder, nowMillis));
        return before == null || !before.holder().equals(holder);
    }

    synchronized void keep(String name, long nowMillis) {
        open.computeIfPresent(name, (same, wish) -> new Wish(wish.holder(), nowMillis));
    }

    synchronized void remove(String name) {
        open.remove(name);
    }

    /** Those for the next renewal, with the leases of their holders. */
    synchronized Map<String, String> next(long nowMillis) {
        open.values().removeIf(wish -> nowMillis - wish.askedMillis() > KEPT_MILLIS);
        Map<String, String> oldest = new HashMap<>();
        open.entrySet().stream()
                .limit(LeaseRow.MOST_WISHES)
                .forEach(each -> oldest.put(each.getKey(), each.getValue().holder()));
        return oldest;
    }

    /**
     * For each entity that others want, the lease that gets it from this one. That is the next in the circle of their ids, so each asker
     * has its turn. A wish counts whichever holder it names, because the entity may have moved since.
     */
    static Map<String, String> askersOf(String own, List<LeaseRow> rows) {
        Map<String, String> askers = new HashMap<>();
        rows.stream()
                .filter(row -> !row.id().equals(own))
                .sorted(Comparator.comparing((LeaseRow row) -> row.id().compareTo(own) < 0)
                        .thenComparing(LeaseRow::id))
                .forEach(row -> row.wishes().keySet().forEach(name -> askers.putIfAbsent(name, row.id())));
        return askers;
    }

    /** The entities that others take this lease to hold. */
    static List<String> expectedOf(String own, List<LeaseRow> rows) {
        return rows.stream()
                .flatMap(row -> row.wishes().entrySet().stream())
                .filter(wish -> wish.getValue().equals(own))
                .map(Map.Entry::getKey)
                .distinct()
                .sorted()
                .toList();
    }
}
