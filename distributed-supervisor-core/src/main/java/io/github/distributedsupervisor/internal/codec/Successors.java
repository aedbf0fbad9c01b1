package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.codec.Places.Place;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the new objects of a state that stand for earlier ones of their class: the state itself, the new value of a field
 * or of a map's key, an equal copy in the {@linkplain Places place} of its original, and {@link ChangedElements}. Used for
 * one change of a state.
 */
@SuppressWarnings("ReferenceEquality") // it is about identity
final class Successors {

    /** The earlier object of each new one that has one. */
    final IdentityHashMap<Object, Object> originals = new IdentityHashMap<>();

    private final Places before;
    private final Places now;
    private final Copies copies;
    private final Predicate<Object> isNew;

    /** The values of {@link #originals}. */
    private final Set<Object> succeeded = Places.newSet();

    /** The new objects that have taken the places of several originals. */
    private final Set<Object> ambiguous = Places.newSet();

    Successors(Places before, Places now, Copies copies, Predicate<Object> isNew) {
        this.before = before;
        this.now = now;
        this.copies = copies;
        this.isNew = isNew;
        int known;
        do { // the parts of an ambiguous object are in doubt too
            known = ambiguous.size();
            originals.clear();
            succeeded.clear();
            pairAll();
        } while (ambiguous.size() > known);
    }

    /** Whether an earlier object is gone, and has no successor. */
    boolean hasLeft(Object earlier) {
        return !now.contains(earlier) && !succeeded.contains(earlier);
    }

    /** Whether an object is new, and has no original. */
    boolean hasEntered(Object object) {
        return isNew.test(object) && !originals.containsKey(object);
    }

    private void pairAll() {
        if (now.contains(now.state) && isNew.test(now.state) && now.state.getClass() == before.state.getClass()) {
            originals.put(now.state, before.state);
            succeeded.add(before.state);
        }
        for (Object owner : now.objects) {
            Object earlier = before.contains(owner) ? owner : originals.get(owner);
            if (earlier != null) {
                pairParts(before.heldBy(earlier), now.heldBy(owner));
            }
        }
    }

    private void pairParts(Map<Place, List<Object>> earlier, Map<Place, List<Object>> present) {
        present.forEach((place, objects) -> pairIn(place, earlier.getOrDefault(place, List.of()), objects));
        if (present.values().stream().flatMap(List::stream).anyMatch(this::hasEntered)) {
            ChangedElements changed = new ChangedElements(copies);
            earlier.forEach((place, objects) -> changed.addEarlier(place, objects, this::hasLeft));
            present.forEach((place, objects) -> changed.addPresent(place, objects, this::hasEntered));
            changed.forEachPair(this::pair);
        }
    }

    private void pairIn(Place place, List<Object> earlier, List<Object> objects) {
        if (areAlike(earlier, objects)) {
            for (int i = 0; i < objects.size(); i++) {
                pair(earlier.get(i), objects.get(i));
            }
        } else if (!place.isInCollection()) {
            if (earlier.size() == 1 && replaces(objects.get(0), earlier.get(0))) {
                pair(earlier.get(0), objects.get(0));
            }
        } else if (objects.stream().allMatch(isNew)) {
            // beside elements that have stayed, an equal one at another position may have been added, and not copied
            pairUnique(earlier, objects);
        }
    }

    private boolean replaces(Object object, Object earlier) {
        return isNew.test(object) && !now.contains(earlier) && object.getClass() == earlier.getClass();
    }

    private boolean areAlike(List<Object> earlier, List<Object> objects) {
        boolean alike = earlier.size() == objects.size();
        for (int i = 0; alike && i < objects.size(); i++) {
            Object object = objects.get(i);
            alike = object == earlier.get(i) || (isNew.test(object) && areEqual(earlier.get(i), object));
        }
        return alike;
    }

    private void pairUnique(List<Object> earlier, List<Object> objects) {
        Map<Integer, List<Object>> similarEarlier = byFingerprint(earlier);
        byFingerprint(objects).forEach((fingerprint, similar) -> {
            for (Object object : similar) {
                List<Object> candidates = equalTo(object, similarEarlier.getOrDefault(fingerprint, List.of()));
                if (candidates.size() == 1 && equalTo(object, similar).size() == 1) {
                    pair(candidates.get(0), object);
                }
            }
        });
    }

    private static Map<Integer, List<Object>> byFingerprint(List<Object> objects) {
        Map<Integer, List<Object>> groups = new HashMap<>();
        for (Object object : objects) {
            groups.computeIfAbsent(Contents.fingerprintOf(object), any -> new ArrayList<>())
                    .add(object);
        }
        return groups;
    }

    /** At most two, which is enough to know that none is the only one. */
    private List<Object> equalTo(Object object, List<Object> others) {
        return others.stream().filter(other -> areEqual(other, object)).limit(2).toList();
    }

    private boolean areEqual(Object one, Object other) {
        return one.getClass() == other.getClass() && copies.areSame(one, other);
    }

    private void pair(Object original, Object object) {
        if (object != original && object != now.state && !ambiguous.contains(object)) {
            Object other = originals.putIfAbsent(object, original);
            succeeded.add(original);
            if (other != null && other != original) {
                ambiguous.add(object);
            }
        }
    }
}
