package io.github.distributedsupervisor.internal.support;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Divides the keys of a large read into portions whose records have a few megabytes. The sizes are not known before,
 * so the first portion has one key, and the later ones grow as far as the bytes read so far allow.
 */
public final class Portions<K> {

    /** A record above this size is neither read nor sent together with many others. */
    public static final int LARGE_BYTES = 32 << 10;

    static final long BYTES = 2 << 20;
    private static final int GROWTH = 3;

    private final List<K> keys;
    private final int most;
    private int taken;
    private long bytes;

    /** No portion has more than {@code most} keys. */
    public Portions(Collection<K> keys, int most) {
        this.keys = new ArrayList<>(keys);
        this.most = most;
        // Large records often have similar names. The seed is fixed, so that a simulation can be repeated.
        Collections.shuffle(this.keys, new Random(0));
    }

    /** How many records of this size fit into a portion; at least one. */
    public static int fitting(int recordBytes) {
        return (int) Math.max(1, BYTES / Math.max(1, recordBytes));
    }

    public boolean hasNext() {
        return taken < keys.size();
    }

    /** The records of the portion before must have been {@linkplain #count counted}. */
    public List<K> next() {
        long fitting = Math.min((long) GROWTH * taken, BYTES * taken / Math.max(1, bytes));
        int from = taken;
        taken += (int) Math.max(1, Math.min(fitting, Math.min(most, keys.size() - from)));
        return keys.subList(from, taken);
    }

    /** Notes the size of a record that was read. */
    public void count(int recordBytes) {
        bytes += recordBytes;
    }

    /** Divides a list into parts of a fixed size. */
    public static <T> List<List<T>> split(List<T> all, int size) {
        return IntStream.iterate(0, from -> from < all.size(), from -> from + size)
                .mapToObj(from -> all.subList(from, Math.min(all.size(), from + size)))
                .toList();
    }
}
