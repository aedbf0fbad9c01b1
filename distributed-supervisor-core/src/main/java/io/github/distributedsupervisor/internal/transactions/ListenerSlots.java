package io.github.distributedsupervisor.internal.transactions;

import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;

/**
 * Bounds the attempts of all listeners of a node, because each may borrow a connection that a request needs. There is a
 * slot for every second connection. A fixed bound would let a few hanging attempts stop all listeners, so attempts
 * give up their slots while the pool has room: all if it is idle, and otherwise one slow attempt at a time. Any thread.
 */
public final class ListenerSlots {

    private static final long SLOW_MILLIS = 250;
    private static final long SERVICE_WAIT_MILLIS = 5_000;

    /** The time in which an attempt that begins with a query shows in the pool. */
    private static final long CHECK_MILLIS = 50;

    private final ConnectionPool pool;
    private final Timer timer;
    private final Time time;
    private final Permits permits;
    private final Permits transactions;
    private final Semaphore spareTransaction = new Semaphore(1);

    // guarded by this object
    private final Map<Slot, Long> heldSince = new LinkedHashMap<>();
    private final Set<Slot> waiting = new HashSet<>();
    private boolean checkIsPlanned;

    public ListenerSlots(ConnectionPool pool, Timer timer, Time time) {
        this.pool = pool;
        this.timer = timer;
        this.time = time;
        int shared = Math.max(1, pool.size() / 2);
        int reserve = pool.size() - shared > 1 ? 1 : 0; // for a listener that has none
        AdmissionRule.Limits limits = new AdmissionRule.Limits(shared, any -> shared, any -> reserve);
        this.permits = new Permits(limits);
        this.transactions = new Permits(limits);
    }

    /** The same bound for the transactions of attempts, which may begin after these have given up their slots. */
    public Permits transactions() {
        return transactions;
    }

    /** Bounds the transactions that one attempt begins through other beans. */
    public ServiceTransactions servicesOf(String listener) {
        return new ServiceTransactions(transactions, spareTransaction, listener, pool, SERVICE_WAIT_MILLIS);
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
        if (transactions.waiting() >= pool.size()) {
            return; // further attempts would only make that queue longer
        }
        if (pool.isIdle()) {
            free(CHECK_MILLIS, Integer.MAX_VALUE);
        } else if (pool.hasRoom()) {
            free(SLOW_MILLIS, 1);
        }
    }

    private void free(long heldMillis, int count) {
        long now = time.millis();
        heldSince.entrySet().stream()
                .filter(each -> now - each.getValue() >= heldMillis)
                .limit(count)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(Slot::release);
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
