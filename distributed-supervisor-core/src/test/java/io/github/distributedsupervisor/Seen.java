package io.github.distributedsupervisor;

import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** Keeps what a watch has told. */
final class Seen implements Consumer<PresenceChange> {

    final Set<String> present = ConcurrentHashMap.newKeySet();
    private final Queue<PresenceChange> all = new ConcurrentLinkedQueue<>();

    @Override
    public void accept(PresenceChange change) {
        all.add(change);
        if (change.isPresent()) {
            present.add(change.name());
        } else {
            present.remove(change.name());
        }
    }

    /** The changes of one name, each as its reason or as "came". */
    List<String> of(String name) {
        return all.stream()
                .filter(change -> change.name().equals(name))
                .map(change -> change.isPresent() ? "came" : String.valueOf(change.reason()))
                .toList();
    }

    List<PresenceChange> all() {
        return List.copyOf(all);
    }
}
