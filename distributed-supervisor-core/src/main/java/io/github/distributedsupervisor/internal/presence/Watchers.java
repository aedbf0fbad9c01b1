package io.github.distributedsupervisor.internal.presence;

import io.github.distributedsupervisor.PresenceChange.Reason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The watches of a node. A change costs the same beside any number of watches that do not cover it. On the thread of the {@link Tracker}. */
final class Watchers {

    /** No tenant has this scope. */
    private static final String ALL = "*";

    /** By the key with which the names of each begin. */
    private final Map<String, Set<Watcher>> byKey = new HashMap<>();

    /** How many watchers have a text of each length. */
    private final NavigableMap<Integer, Integer> lengths = new TreeMap<>();

    private final AtomicInteger count = new AtomicInteger();
    private Set<Watcher> toServe = new LinkedHashSet<>();

    /** One watch. Its receiver gets an element for each that it has asked for, and must not block. */
    static final class Watcher {
        private final Selection selection;
        private final int mostEvents;
        private final Consumer<List<WatchQueue.Event>> receiver;
        private @Nullable WatchQueue queue;
        private long demand;
        private boolean ended;

        Watcher(Selection selection, int mostEvents, Consumer<List<WatchQueue.Event>> receiver) {
            this.selection = selection;
            this.mostEvents = mostEvents;
            this.receiver = receiver;
        }

        private List<String> keys() {
            return selection.scopes(() -> List.of(ALL)).stream()
                    .map(scope -> NameParts.key(scope, selection.text()))
                    .toList();
        }

        private void serve() {
            while (queue != null && demand > 0) {
                List<WatchQueue.Event> events = new ArrayList<>();
                WatchQueue.Event next;
                while (events.size() < mostEvents && (next = queue.next()) != null) {
                    events.add(next);
                }
                if (events.isEmpty()) {
                    return;
                }
                demand--;
                receiver.accept(events);
            }
        }
    }

    void add(Watcher watcher, Supplier<WatchQueue> queue) {
        if (watcher.ended) {
            return;
        }
        watcher.queue = queue.get();
        watcher.keys()
                .forEach(key -> byKey.computeIfAbsent(key, same -> new LinkedHashSet<>(2))
                        .add(watcher));
        lengths.merge(watcher.selection.text().length(), 1, Integer::sum);
        count.incrementAndGet();
        toServe.add(watcher);
    }

    void remove(Watcher watcher) {
        watcher.ended = true;
        if (watcher.queue == null) {
            return;
        }
        watcher.queue = null;
        for (String key : watcher.keys()) {
            byKey.computeIfPresent(key, (same, all) -> all.remove(watcher) && all.isEmpty() ? null : all);
        }
        lengths.computeIfPresent(watcher.selection.text().length(), (same, left) -> left == 1 ? null : left - 1);
        count.decrementAndGet();
    }

    void request(Watcher watcher, long elements) {
        watcher.demand = watcher.demand + elements < 0 ? Long.MAX_VALUE : watcher.demand + elements;
        toServe.add(watcher);
    }

    void changed(String name, @Nullable Reason reason) {
        if (byKey.isEmpty()) {
            return;
        }
        String text = NameParts.textOf(name);
        List<String> scopes = List.of(ALL, NameParts.scopeOf(name));
        for (int length : lengths.headMap(text.length(), true).keySet()) {
            for (String scope : scopes) {
                for (Watcher watcher : byKey.getOrDefault(NameParts.key(scope, text.substring(0, length)), Set.of())) {
                    if (watcher.selection.fits(text)) {
                        Objects.requireNonNull(watcher.queue).changed(name, reason);
                        toServe.add(watcher);
                    }
                }
            }
        }
    }

    /** Tells the watchers what they have asked for. Called after each step of the tracker. */
    void serve() {
        if (!toServe.isEmpty()) {
            Set<Watcher> waiting = toServe;
            toServe = new LinkedHashSet<>();
            waiting.forEach(Watcher::serve);
        }
    }

    /** Any thread. */
    int count() {
        return count.get();
    }
}
