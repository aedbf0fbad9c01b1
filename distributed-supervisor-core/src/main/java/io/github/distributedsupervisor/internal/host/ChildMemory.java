package io.github.distributedsupervisor.internal.host;

/**
 * Divides a heap of this many bytes among the children that can sleep. All other numbers are estimates of their memory,
 * with each copy of their states. The methods are pure.
 */
record ChildMemory(long heap) {

    /** A child with a record up to this size never waits for room. */
    static final int SMALL_BYTES = 1_024;

    /** The collector G1 gives whole regions to an array of half a region or more. This is their size in a small heap. */
    private static final long REGION = 1 << 20;

    /** Which of the large children that wait may come. */
    enum Next {
        OLDEST,
        /** Busy children have the room, and may be waiting for one that they have called since. */
        NEWEST,
        NONE
    }

    /** Adds to the estimate for a child what the collector may waste on a record of this size. */
    static long withWaste(long estimate, int recordBytes) {
        return recordBytes < REGION / 2 ? estimate : estimate * ((recordBytes / REGION + 1) * REGION) / recordBytes;
    }

    /** What idle children may keep. */
    long kept() {
        return heap / 6;
    }

    /** Whether room must be made before the next sweep, so that no child has to wait for it. */
    boolean fillsUp(long large) {
        return large > heap / 5;
    }

    /** What the large children may keep while others wait for this much. */
    long keptBeside(long wanted) {
        return wanted == 0 ? Long.MAX_VALUE : Math.max(0, heap / 4 - wanted);
    }

    /**
     * Decides whether one more large child comes. Its own size does not count, so that even the largest one gets its turn.
     *
     * @param busy the part of the used memory whose children have been here for a while, and cannot sleep
     */
    Next next(long used, long busy) {
        if (used < heap / 4) {
            return Next.OLDEST;
        }
        return used - busy < heap / 4 && used < heap / 2 ? Next.NEWEST : Next.NONE;
    }
}
