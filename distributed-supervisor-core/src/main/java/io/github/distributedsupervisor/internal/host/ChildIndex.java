package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.internal.support.NamePart;
import io.github.distributedsupervisor.internal.transport.NodeRequest.Query.Listing;
import io.github.distributedsupervisor.operations.ChildCounts;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An index of children, sorted by name. Each change also updates the counts, so no request has to count or copy all
 * children. Any thread; changes are made one at a time.
 */
final class ChildIndex {

    private final ConcurrentNavigableMap<String, Entry> entries = new ConcurrentSkipListMap<>();
    private final ConcurrentMap<Kind, AtomicLong> counts = new ConcurrentHashMap<>();
    private final Set<String> paused = new ConcurrentSkipListSet<>();

    /** The data of one child. */
    record Entry(String type, ChildStatus status, long incarnation, boolean paused) {
        Kind kind() {
            return new Kind(type, status);
        }
    }

    private record Kind(String type, ChildStatus status) {}

    synchronized void note(String name, Entry entry) {
        Entry before = entries.put(name, entry);
        if (entry.paused()) {
            paused.add(name);
        } else if (before != null && before.paused()) {
            paused.remove(name);
        }
        if (before == null || !before.kind().equals(entry.kind())) {
            count(entry, 1);
            if (before != null) {
                count(before, -1);
            }
        }
    }

    synchronized void forget(String name) {
        Entry before = entries.remove(name);
        if (before != null) {
            paused.remove(name);
            count(before, -1);
        }
    }

    private void count(Entry entry, long difference) {
        counts.computeIfAbsent(entry.kind(), kind -> new AtomicLong()).addAndGet(difference);
    }

    boolean has(String name) {
        return entries.containsKey(name);
    }

    Stream<String> paused() {
        return paused.stream();
    }

    ChildCounts counts() {
        Map<String, Map<ChildStatus, Long>> byType = new HashMap<>();
        counts.forEach((kind, count) -> {
            if (count.get() > 0) {
                byType.computeIfAbsent(kind.type(), type -> new EnumMap<>(ChildStatus.class))
                        .put(kind.status(), count.get());
            }
        });
        return new ChildCounts(byType);
    }

    /** The number of matching children on all pages. Reads the names only if the listing has a condition on them. */
    long total(Listing listing) {
        if (listing.anyName()) {
            return counts.entrySet().stream()
                    .filter(each ->
                            listing.fits(each.getKey().type(), each.getKey().status()))
                    .mapToLong(each -> each.getValue().get())
                    .sum();
        }
        long total = 0;
        for (String name : entries.keySet().tailSet(listing.prefix(), true)) {
            if (!name.startsWith(listing.prefix())) {
                break;
            }
            if (matching(listing, name) != null) {
                total++;
            }
        }
        return total;
    }

    /** Adds the first matching children, up to the limit of the listing. */
    void collect(Listing listing, Map<String, Long> incarnations) {
        boolean begun = listing.after().compareTo(listing.prefix()) >= 0;
        int left = listing.limit();
        for (String name : entries.keySet().tailSet(begun ? listing.after() : listing.prefix(), !begun)) {
            if (left == 0 || !name.startsWith(listing.prefix())) {
                return;
            }
            Entry entry = matching(listing, name);
            if (entry != null) {
                incarnations.put(name, entry.incarnation());
                left--;
            }
        }
    }

    /** A search walks the names instead of the entries, for each of which the map would create an object. */
    private @Nullable Entry matching(Listing listing, String name) {
        Entry entry = NamePart.isIn(name, listing.contains()) ? entries.get(name) : null;
        return entry != null && listing.fits(entry.type(), entry.status()) ? entry : null;
    }
}
