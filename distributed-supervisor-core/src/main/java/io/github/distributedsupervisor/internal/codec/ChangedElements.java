package io.github.distributedsupervisor.internal.codec;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Finds the changed copies among the elements of one object's collections, such as the result of
 * {@code line.withQuantity(2)}. An element is known by its first field, as a row is by its key.
 */
@SuppressWarnings({"ReferenceEquality", "IdentityHashMapUsage"}) // it is about identity
final class ChangedElements {

    private record Position(Places.Place place, int index) {}

    private final Copies copies;
    private final List<Object> left = new ArrayList<>();
    private final List<Object> entered = new ArrayList<>();

    /** Of the objects in places where all first fields differ. */
    private final Map<Object, Position> positions = new IdentityHashMap<>();

    ChangedElements(Copies copies) {
        this.copies = copies;
    }

    /** @param hasLeft whether an object has left the state, and has no successor so far */
    void addEarlier(Places.Place place, List<Object> objects, Predicate<Object> hasLeft) {
        add(place, objects, hasLeft, left);
    }

    /** @param hasEntered whether an object is new, and has no original so far */
    void addPresent(Places.Place place, List<Object> objects, Predicate<Object> hasEntered) {
        add(place, objects, hasEntered, entered);
    }

    private void add(Places.Place place, List<Object> objects, Predicate<Object> wanted, List<Object> found) {
        if (objects.stream().noneMatch(wanted)) {
            return;
        }
        boolean haveKeys = byKey(objects).size() == objects.size();
        for (int i = 0; i < objects.size(); i++) {
            if (wanted.test(objects.get(i))) {
                found.add(objects.get(i));
                if (haveKeys) {
                    positions.put(objects.get(i), new Position(place, i));
                }
            }
        }
    }

    private Map<Trait, Object> byKey(List<Object> objects) {
        return Trait.unique(objects, object -> List.of(Trait.keyOf(object, copies)));
    }

    /** Passes each original and its copy. */
    void forEachPair(BiConsumer<Object, Object> pair) {
        Map<Trait, Object> originals = byKey(left);
        Map<Trait, Object> byOthers = Trait.unique(left, object -> Trait.othersOf(object, copies));
        byKey(entered).forEach((key, object) -> {
            Object original = originals.get(key);
            Position from = positions.get(original);
            Position to = positions.get(object);
            if (original != null
                    && from != null
                    && to != null
                    && (!key.isWeak() || from.equals(to))
                    && Trait.othersOf(object, copies).stream()
                            .filter(other -> key.isWeak() || !other.isWeak())
                            .allMatch(other -> byOthers.getOrDefault(other, original) == original)) {
                pair.accept(original, object);
            }
        });
    }
}
