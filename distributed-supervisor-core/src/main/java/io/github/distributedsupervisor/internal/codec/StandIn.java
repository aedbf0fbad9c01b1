package io.github.distributedsupervisor.internal.codec;

import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Takes the place of a part that cannot be read, while a container that serializes itself reads the rest of its bytes. It
 * differs from all others and can be sorted, so that sets and maps take it. That container is never given to a child.
 */
@SuppressWarnings({"ComparableType", "ComparableAndComparator"}) // it stands for an object of any class
final class StandIn implements Comparable<Object>, Comparator<Object> {

    private static final AtomicLong MADE = new AtomicLong();

    private final long number = MADE.incrementAndGet();
    private final IdentityHashMap<Object, Integer> places = new IdentityHashMap<>(1);

    @Override
    public int compareTo(Object other) {
        return other instanceof StandIn standIn ? Long.compare(number, standIn.number) : 1;
    }

    /** In the place of a comparator, it sorts the elements as it has met them. */
    @Override
    public int compare(Object one, Object other) {
        return Integer.compare(placeOf(one), placeOf(other));
    }

    private int placeOf(Object element) {
        places.putIfAbsent(element, places.size());
        return Objects.requireNonNull(places.get(element));
    }
}
