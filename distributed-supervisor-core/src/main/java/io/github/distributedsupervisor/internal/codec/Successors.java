package io.github.distributedsupervisor.internal.codec;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the new objects of a state that surely stand for earlier ones: the state itself if it has its earlier class, and
 * an equal copy in the {@linkplain Places place} of its original. Used for one change of a state.
 */
@SuppressWarnings("ReferenceEquality") // it is about identity
final class Successors {

    /** The earlier object of each new one that has one. */
    final IdentityHashMap<Object, Object> originals = new IdentityHashMap<>();

    private final Places before;
    private final Places now;
    private final Copies copies;
    private final Predicate<Object> isNew;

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
            pairAll();
        } while (ambiguous.size() > known);
    }

    private void pairAll() {
        if (now.contains(now.state) && isNew.test(now.state) && now.state.getClass() == before.state.getClass()) {
            originals.put(now.state, before.state);
        }
        for (Object owner : now.objects) {
            Object earlier = before.contains(owner) ? owner : originals.get(owner);
            if (earlier != null) {
                now.heldBy(owner)
                        .forEach((place, objects) ->
                                pairIn(before.heldBy(earlier).getOrDefault(place, List.of()), objects));
            }
        }
    }

    private void pairIn(List<Object> earlier, List<Object> objects) {
        if (areAlike(earlier, objects)) {
            for (int i = 0; i < objects.size(); i++) {
                pair(earlier.get(i), objects.get(i));
            }
        } else if (objects.stream().allMatch(isNew)) {
            // beside elements that have stayed, an equal one at another position was added, and not copied
            pairUnique(earlier, objects);
        }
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
            if (other != null && other != original) {
                ambiguous.add(object);
            }
        }
    }
}
