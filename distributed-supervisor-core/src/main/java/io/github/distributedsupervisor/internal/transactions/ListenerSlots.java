package io.github.distributedsupervisor.internal.transactions;

import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the attempts of all listeners of a node, because each may borrow a connection that a request needs. There is a
 * slot for every second connection. A fixed bound would let a few hanging attempts stop all listeners, so a slow
 * attempt gives up its slot while the pool has room. Any thread.
 */
public final class ListenerSlots {

    private static final long SLOW_MILLIS = 250;

    /** One slot is freed at a time, so that the pool shows the effect before the next. */
    private static final long CHECK_MILLIS = 50;

    private final ConnectionPool pool;
    private final Timer timer;
    private final Time time;
    private final Permits permits;

    // guarded by this object
    private final Map<Slot, Long> heldSince = new LinkedHashMap<>();
    private final Set<Slot> waiting = new HashSet<>();
    private boolean checkIsPlanned;

    public ListenerSlots(ConnectionPool pool, Timer timer, Time time) {
        this.pool = pool;
        this.timer = timer;
        this.time = time;
        this.permits = new Permits(Math.max(1, pool.size() / 2));
    }

    /** Asks for a slot. If it is not granted at once, the timer runs the action when it is. */
    public synchronized Slot request(String listener, Runnable granted) {
        Slot slot = new Slot(listener, granted);
        if (slot.permit.acquire()) {
            hold(slot);
        } else {
            waiting.add(slot);
            planCheck();
        }
        return slot;
    }

    private void hold(Slot slot) {
        waiting.remove(slot);
        heldSince.put(slot, time.millis());
    }

    private void planCheck() {
        if (!checkIsPlanned && !waiting.isEmpty()) {
            checkIsPlanned = true;
            timer.after(CHECK_MILLIS, this::check);
        }
    }

    private synchronized void check() {
        checkIsPlanned = false;
        planCheck();
        Slot slow = oldestSlow();
        if (slow != null && !waiting.isEmpty() && pool.hasRoom()) {
            slow.release();
        }
    }

    private @Nullable Slot oldestSlow() {
        return heldSince.entrySet().stream()
                .findFirst()
                .filter(oldest -> time.millis() - oldest.getValue() >= SLOW_MILLIS)
                .map(Map.Entry::getKey)
                .orElse(null);
    }

    /** The permission to begin one attempt. */
    public final class Slot {
        private final Permits.Permit permit;

        private Slot(String listener, Runnable granted) {
            this.permit = permits.permit(listener, any -> {
                hold(this);
                timer.after(0, granted);
            });
        }

        public boolean isGranted() {
            synchronized (ListenerSlots.this) {
                return !waiting.contains(this);
            }
        }

        /** Frees the slot, or ends the wait for it. May be called again. */
        public void release() {
            synchronized (ListenerSlots.this) {
                waiting.remove(this);
                heldSince.remove(this);
                permit.release();
            }
        }
    }
}
