package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.codec.Layout.Member;
import io.github.distributedsupervisor.internal.codec.Ways.Way;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Where the objects of the application lie in a state at one moment. A place is a field of an object, followed by the
 * keys of the maps in it. The elements of a collection share one place.
 */
final class Places {

    /** Holds the state as an object holds its fields. */
    static final Object TOP = new Object();

    /** Deeper than anything that is written. */
    private static final int DEEPEST = 6 * Nesting.DEEPEST;

    private enum Among {
        ELEMENTS,
        KEYS
    }

    /** @param step the name of a field, the key in a map, or the position of a part */
    record Place(@Nullable Place outer, @Nullable Object step) {

        boolean isInCollection() {
            return step instanceof Among || (outer != null && outer.isInCollection());
        }
    }

    final Object state;

    /** Begins with {@link #TOP}. Each other object follows one that holds it. */
    final List<Object> objects = new ArrayList<>();

    private final IdentityHashMap<Object, Map<Place, List<Object>>> contents = new IdentityHashMap<>();
    private final Ways ways;

    Places(Object state, Ways ways) {
        this.state = state;
        this.ways = ways;
        collect(state, new Place(null, null), add(TOP), newSet(), 0);
        for (int i = 1; i < objects.size(); i++) {
            Object owner = objects.get(i);
            for (Member member : Layout.of(owner.getClass()).members) {
                if (member.slot().primitive() == null) {
                    collect(
                            member.access().get(owner),
                            new Place(null, member.slot().name()),
                            heldBy(owner),
                            newSet(),
                            0);
                }
            }
        }
    }

    static Set<Object> newSet() {
        return Collections.newSetFromMap(new IdentityHashMap<>(2));
    }

    boolean contains(Object object) {
        return contents.containsKey(object);
    }

    /** What an object of this state holds, in all its places. */
    List<Object> partsOf(Object owner) {
        return heldBy(owner).values().stream().flatMap(List::stream).toList();
    }

    /** The objects in each place of an object of this state. */
    Map<Place, List<Object>> heldBy(Object owner) {
        return Objects.requireNonNull(contents.get(owner));
    }

    private Map<Place, List<Object>> add(Object object) {
        return contents.computeIfAbsent(object, first -> {
            objects.add(first);
            return new HashMap<>();
        });
    }

    private void collect(
            @Nullable Object value, Place place, Map<Place, List<Object>> held, Set<Object> containers, int depth) {
        Way way = value == null || Types.isSimple(value) || depth > DEEPEST ? null : wayOf(value);
        if (value == null || way == null) {
            return;
        }
        boolean hasElements = value instanceof Map || value instanceof Collection || value instanceof Object[];
        if (way.tag() == Tag.OBJECT || (way.tag() == Tag.SELF_WRITTEN && !hasElements)) {
            held.computeIfAbsent(place, any -> new ArrayList<>()).add(value);
            add(value);
        } else if (containers.add(value)) {
            JdkForm form = way.form();
            @Nullable
            Object[] parts = hasElements
                    ? JdkForm.elementsOf(value)
                    : form != null ? form.parts().apply(value) : JdkForms.NONE;
            for (int i = 0; i < parts.length; i++) {
                Place inner = value instanceof Map
                        ? new Place(place, i % 2 == 0 ? Among.KEYS : parts[i - 1])
                        : new Place(place, hasElements ? Among.ELEMENTS : i);
                collect(parts[i], inner, held, containers, depth + 1);
            }
        }
    }

    /** Null for a value that the writer will refuse, with the name of its field. */
    private @Nullable Way wayOf(Object value) {
        try {
            return ways.of(value.getClass());
        } catch (Unfit e) {
            return null;
        }
    }
}
