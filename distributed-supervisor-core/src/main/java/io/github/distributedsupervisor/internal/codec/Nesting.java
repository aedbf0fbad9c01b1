package io.github.distributedsupervisor.internal.codec;

import java.util.Arrays;

/** The values that are being written or read, from the outermost to the current one. Limits how deep they go. */
final class Nesting {

    static final int DEEPEST = 100;
    /** So many containers in each other are on the level of the object whose field holds them. */
    private static final int IN_A_FIELD = 4;

    /** In ascending order, because each value has a higher number than those around it. */
    private int[] ids = new int[16];

    private int[] levels = new int[16];
    private int[] free = new int[16];
    private int size;

    /** Throws {@link Unfit} when the value is too deep. */
    void enter(int id, byte tag) {
        if (size == ids.length) {
            ids = Arrays.copyOf(ids, 2 * size);
            levels = Arrays.copyOf(levels, 2 * size);
            free = Arrays.copyOf(free, 2 * size);
        }
        boolean object = tag == Tag.OBJECT || tag == Tag.SELF_WRITTEN;
        int freeAround = size == 0 ? 0 : free[size - 1];
        ids[size] = id;
        levels[size] = (size == 0 ? 0 : levels[size - 1]) + (object || (tag == Tag.JDK && freeAround == 0) ? 1 : 0);
        free[size] = object ? IN_A_FIELD : Math.max(0, freeAround - 1);
        if (levels[size++] > DEEPEST) {
            throw new Unfit(
                    "it is nested more than " + DEEPEST + " levels deep, counting each path of references, also"
                            + " back to an owner; keep the objects in a list or a map, and let them refer to each other by key");
        }
    }

    void leave() {
        size--;
    }

    boolean isUnfinished(int id) {
        return Arrays.binarySearch(ids, 0, size, id) >= 0;
    }

    void clear() {
        size = 0;
    }
}
