package io.github.distributedsupervisor.internal.transactions;

import io.github.distributedsupervisor.exception.RetryLaterException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Makes the transactions that one attempt of a listener begins wait for a permit. Attempts that have waited for a
 * provider would otherwise take the whole pool together. Used on the thread of the attempt only,
 * except where noted.
 */
public final class ServiceTransactions {

    private final Permits permits;
    private final String listener;

    // null outside a transaction
    private @Nullable Object outermost;
    private volatile Permits.@Nullable Permit held;

    public ServiceTransactions(Permits permits, String listener) {
        this.permits = permits;
        this.listener = listener;
    }

    /** Waits for a permit, unless this is an inner transaction, which would wait for its own outer one. */
    public void begins(Object transaction) {
        if (outermost != null) {
            return;
        }
        CountDownLatch granted = new CountDownLatch(1);
        Permits.Permit permit = permits.permit(listener, any -> granted.countDown());
        outermost = transaction;
        held = permit;
        try {
            if (permit.acquire() || granted.await(1, TimeUnit.MINUTES)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        release();
        throw new RetryLaterException("its transaction has not begun, because the listeners of this node hold their"
                + " half of the connection pool. Call slow systems outside transactions, or enlarge the pool");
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
    }

    void release() {
        freePermit();
        held = null;
        outermost = null;
    }
}
