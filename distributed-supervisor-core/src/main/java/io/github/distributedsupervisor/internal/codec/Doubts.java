package io.github.distributedsupervisor.internal.codec;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the objects that have left a state, and of which a new object may be a changed copy although {@link Successors}
 * has not paired the two. Used for one change of a state.
 */
@SuppressWarnings("IdentityHashMapUsage") // it is about identity
final class Doubts {

    private final Places before;
    private final Places now;
    private final Successors successors;
    private final Copies copies;

    /** The classes and the traits of the new objects without an original. */
    private final Set<Class<?>> classes = new HashSet<>();

    private final Set<Trait> traits = new HashSet<>();

    /** The keys of the new objects whose originals had other keys. */
    private final Set<Trait> changedKeys = new HashSet<>();

    private Doubts(Places before, Places now, Successors successors, Copies copies) {
        this.before = before;
        this.now = now;
        this.successors = successors;
        this.copies = copies;
    }

    static List<Object> of(Places before, Places now, Successors successors, Copies copies) {
        return new Doubts(before, now, successors, copies).find();
    }

    private List<Object> find() {
        for (Object object : now.objects) {
            if (successors.hasEntered(object)) {
                classes.add(object.getClass());
                traits.add(Trait.keyOf(object, copies));
                traits.addAll(Trait.othersOf(object, copies));
            }
        }
        Map<Object, Object> replaced = withOtherKeys();
        replaced.keySet().forEach(object -> changedKeys.add(Trait.keyOf(object, copies)));
        Set<Object> doubtful = Places.newSet();
        replaced.values().stream().filter(this::hasKeyElsewhere).forEach(doubtful::add);
        if (!classes.isEmpty()) {
            addThoseThatResembleNewOnes(doubtful);
            addThoseReplacedInTheirPositions(doubtful);
        }
        addTheirParts(doubtful);
        return before.objects.stream().filter(doubtful::contains).toList();
    }

    /** The successors that have only their places in common with their originals, and these. */
    private Map<Object, Object> withOtherKeys() {
        Map<Object, Object> replaced = new IdentityHashMap<>(successors.originals);
        replaced.remove(now.state);
        replaced.entrySet()
                .removeIf(each -> Trait.keyOf(each.getKey(), copies).equals(Trait.keyOf(each.getValue(), copies)));
        return replaced;
    }

    /** As after {@code done.add(current.closed()); current = new Order(id)}. */
    private boolean hasKeyElsewhere(Object original) {
        Trait key = Trait.keyOf(original, copies);
        return traits.contains(key) || (!key.isWeak() && changedKeys.contains(key));
    }

    private void addThoseThatResembleNewOnes(Set<Object> doubtful) {
        List<Object> earlier = before.objects.stream()
                .filter(object -> classes.contains(object.getClass()))
                .toList();
        Trait.unique(earlier, object -> Trait.othersOf(object, copies)).forEach((trait, object) -> {
            if (successors.hasLeft(object) && traits.contains(trait)) {
                doubtful.add(object);
            }
        });
        Set<Trait> telling = new HashSet<>(traits);
        earlier.stream().filter(now::contains).forEach(stayed -> telling.remove(Trait.keyOf(stayed, copies)));
        earlier.stream()
                .filter(object -> successors.hasLeft(object) && telling.contains(Trait.keyOf(object, copies)))
                .forEach(doubtful::add);
    }

    private void addThoseReplacedInTheirPositions(Set<Object> doubtful) {
        for (Object owner : now.objects) {
            Object original = before.contains(owner) ? owner : successors.originals.get(owner);
            if (original == null) {
                continue;
            }
            now.heldBy(owner).forEach((place, objects) -> {
                List<Object> earlier = before.heldBy(original).getOrDefault(place, List.of());
                for (int i = 0; i < Math.min(earlier.size(), objects.size()); i++) {
                    if (successors.hasLeft(earlier.get(i))
                            && successors.hasEntered(objects.get(i))
                            && earlier.get(i).getClass() == objects.get(i).getClass()) {
                        doubtful.add(earlier.get(i));
                    }
                }
            });
        }
    }

    private void addTheirParts(Set<Object> doubtful) {
        Deque<Object> open = new ArrayDeque<>(doubtful);
        while (!open.isEmpty()) {
            for (Object part : before.partsOf(open.remove())) {
                if (!now.contains(part) && doubtful.add(part)) {
                    open.add(part);
                }
            }
        }
    }
}
