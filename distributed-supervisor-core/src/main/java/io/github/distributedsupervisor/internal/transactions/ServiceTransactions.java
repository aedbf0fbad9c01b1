package io.github.distributedsupervisor.internal.transactions;

import io.github.distributedsupervisor.exception.RetryLaterException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Makes the transactions that one attempt of a listener begins wait for a permit. Attempts that have waited for a
 * provider would otherwise take the whole pool together. Used on the thread of the attempt only,
 * except where noted.
 */
public final class ServiceTransactions {

    private static final int WAITS_UNTIL_SPARE = 12;

    private final Permits permits;
    private final String listener;
    private final ConnectionPool pool;
    private final Semaphore spare;
    private final long waitMillis;
    private final AtomicBoolean holdsSpare = new AtomicBoolean();

    // null outside a transaction
    private @Nullable Object outermost;
    private volatile Permits.@Nullable Permit held;

    ServiceTransactions(Permits permits, Semaphore spare, String listener, ConnectionPool pool, long waitMillis) {
        this.spare = spare;
        this.pool = pool;
        this.waitMillis = waitMillis;
        this.permits = permits;
        this.listener = listener;
    }

    /**
     * Waits for a permit, unless this is an inner transaction, which would wait for its own outer one. It goes on
     * without a permit after one wait if the pool has room. Otherwise the transactions that have waited long begin one
     * at a time, because those with a permit may wait for them. A listener may catch an exception and so lose its
     * event. Therefore it throws only after an interruption, which is retried in any case.
     */
    public void begins(Object transaction) {
        if (outermost != null) {
            return;
        }
        CountDownLatch granted = new CountDownLatch(1);
        Permits.Permit permit = permits.permit(listener, any -> granted.countDown());
        outermost = transaction;
        held = permit;
        try {
            boolean mayBegin = permit.acquire();
            for (int waits = 1; !mayBegin; waits++) {
                mayBegin = granted.await(waitMillis, TimeUnit.MILLISECONDS)
                        || (pool.isKnown() && pool.hasRoom())
                        || (waits >= WAITS_UNTIL_SPARE && takeSpare());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            release();
            throw new RetryLaterException("it was interrupted while its transaction waited for a connection");
        }
    }

    private boolean takeSpare() {
        boolean taken = spare.tryAcquire();
        holdsSpare.set(taken);
        return taken;
    }

    public void ended(Object transaction) {
        if (transaction.equals(outermost)) {
            release();
        }
    }

    /** Frees the permit of the open transaction. Can be called on any thread. */
    public void freePermit() {
        Permits.Permit permit = held;
        if (permit != null) {
            permit.release();
        }
        if (holdsSpare.getAndSet(false)) {
            spare.release();
        }
    }

    void release() {
        freePermit();
        held = null;
        outermost = null;
    }
}
