package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.bridge.FairShareGate.Ticket;
import io.github.distributedsupervisor.internal.bridge.FairSharePolicy.Group;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Makes the transactions that one attempt of a listener begins wait at the gate of their pool. Attempts that have
 * waited for a provider would otherwise take the whole pool together. Used on the thread of the attempt only.
 */
public final class ServiceTransactions {

    private static final long WAIT_MILLIS = 5_000;
    private static final int WAITS_UNTIL_SPARE = 12;

    private final Function<Object, PoolGate> gates;
    private final Group listener;
    private final long waitMillis;

    /** Null outside a transaction. */
    private @Nullable Object outermost;

    private List<Ticket> tickets = List.of();

    public ServiceTransactions(Transactions transactions, Group listener) {
        this(transactions::gateOf, listener, WAIT_MILLIS);
    }

    ServiceTransactions(Function<Object, PoolGate> gates, Group listener, long waitMillis) {
        this.gates = gates;
        this.listener = listener;
        this.waitMillis = waitMillis;
    }

    /**
     * Waits for a place, unless this is an inner transaction, which would wait for its own outer one. It goes on
     * without a place after one wait if the pool has room. Otherwise the transactions that have waited long begin one
     * at a time, because those with a place may wait for them. A listener may catch an exception and so lose its
     * event. Therefore it throws only after an interruption, which is retried in any case.
     */
    public void begins(Object transaction, Object manager) {
        if (outermost != null) {
            return;
        }
        PoolGate gate = gates.apply(manager);
        Ticket place = gate.services().ticket(listener);
        Ticket spare = gate.spare().ticket(listener);
        outermost = transaction;
        tickets = List.of(place, spare);
        try {
            boolean mayBegin = false;
            for (int waits = 1; !mayBegin; waits++) {
                mayBegin = place.await(waitMillis)
                        || gate.hasRoom()
                        || (waits >= WAITS_UNTIL_SPARE && (spare.acquire() || !spare.withdraw()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            release();
            throw new RetryLaterException("it was interrupted while its transaction waited for a connection");
        }
    }

    public void ended(Object transaction) {
        if (transaction.equals(outermost)) {
            release();
        }
    }

    void release() {
        tickets.forEach(Ticket::release);
        tickets = List.of();
        outermost = null;
    }
}
