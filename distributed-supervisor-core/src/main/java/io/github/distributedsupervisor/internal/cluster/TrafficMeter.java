package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.internal.placement.decisions.Traffic;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.concurrent.atomic.LongAdder;

/**
 * Measures the {@link Traffic} of this node. A call only increases a counter, and gets its time at the next reading,
 * which follows within a sweep. Any thread.
 */
final class TrafficMeter {

    private static final int SLOTS = 20;
    private static final long SLOT_MILLIS = Traffic.WINDOW_MILLIS / SLOTS;

    private final Time time;
    private final LongAdder total = new LongAdder();

    /** The calls of the window, in a ring. */
    private final long[] slots = new long[SLOTS];

    private long slot;
    private long seen;
    private long lastAt;
    private long steadyAt;

    TrafficMeter(Time time) {
        this.time = time;
        this.slot = Math.floorDiv(time.millis(), SLOT_MILLIS);
    }

    void count() {
        total.increment();
    }

    synchronized Traffic read() {
        long current = Math.floorDiv(time.millis(), SLOT_MILLIS);
        for (slot = Math.max(slot, current - SLOTS); slot < current; slot++) {
            slots[Math.floorMod(slot + 1, SLOTS)] = 0;
        }
        long now = total.sum();
        if (now > seen) {
            slots[Math.floorMod(slot, SLOTS)] += now - seen;
            lastAt = time.epochMillis();
            steadyAt = now / Traffic.FEW > seen / Traffic.FEW ? lastAt : steadyAt;
            seen = now;
        }
        long recent = 0;
        for (long calls : slots) {
            recent += calls;
        }
        return new Traffic(recent, lastAt, steadyAt);
    }
}
