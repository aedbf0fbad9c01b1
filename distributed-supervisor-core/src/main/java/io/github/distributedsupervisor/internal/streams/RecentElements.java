package io.github.distributedsupervisor.internal.streams;

import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;

/** The identities of the last elements of a source, without the elements. The source writes; any thread reads. */
final class RecentElements {

    /** More than a shared publisher usually keeps between its fastest and its slowest subscriber. */
    private static final int KEPT = 1_024;

    private final AtomicIntegerArray identities = new AtomicIntegerArray(KEPT);
    private int next;

    void add(Object element) {
        identities.lazySet(next, System.identityHashCode(element));
        next = (next + 1) % KEPT;
    }

    IntStream identities() {
        return IntStream.range(0, KEPT).map(identities::get).filter(identity -> identity != 0);
    }
}
