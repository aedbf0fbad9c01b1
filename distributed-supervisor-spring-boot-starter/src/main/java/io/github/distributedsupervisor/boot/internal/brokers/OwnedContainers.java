package io.github.distributedsupervisor.boot.internal.brokers;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The containers that belong to children of this node. Two beans of one class can have containers with the same id.
 *
 * @param <C> the type of the containers
 */
final class OwnedContainers<C> {

    private record Entry<C>(String id, C container) {}

    private final List<Entry<C>> newestFirst = new CopyOnWriteArrayList<>();

    void add(String id, C container) {
        newestFirst.add(0, new Entry<>(id, container));
    }

    void remove(String id, C container) {
        newestFirst.remove(new Entry<>(id, container));
    }

    @Nullable
    C get(String id) {
        return newestFirst.stream()
                .filter(entry -> entry.id().equals(id))
                .map(Entry::container)
                .findFirst()
                .orElse(null);
    }

    Stream<C> stream() {
        return newestFirst.stream().map(Entry::container);
    }

    Set<String> idsWith(Set<String> others) {
        return Stream.concat(others.stream(), newestFirst.stream().map(Entry::id))
                .collect(Collectors.toUnmodifiableSet());
    }
}
