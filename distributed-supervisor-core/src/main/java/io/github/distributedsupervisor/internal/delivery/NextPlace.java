package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.FairShareGate.Ticket;
import io.github.distributedsupervisor.internal.bridge.PoolGate;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The place at the gate of the pool that a listener's next attempt needs. Its {@link ParallelReader} guards it. */
final class NextPlace {

    /** Null for a listener that has no transaction and has chosen its concurrency. */
    private final @Nullable Supplier<Ticket> tickets;

    private @Nullable Ticket ticket;

    /** @param granted runs on the timer at the end of a wait */
    NextPlace(ListenerParts parts, Runnable granted) {
        DurableListener listener = parts.listener();
        Timer timer = parts.services().timer();
        Consumer<Ticket> onTimer = any -> timer.after(0, granted); // the releasing thread may hold another queue's lock
        // no transaction of this boundary begins, so it needs no bean
        DurableListener.Target target =
                new DurableListener.Target(listener, parts.type().idleLimit());
        Transactions.Boundary boundary =
                parts.transactions().boundaryOf(target, listener.beanClass(), listener.method());
        if (boundary != null) {
            tickets = () -> {
                Ticket asked = boundary.gate().ticket(parts.group(), onTimer);
                asked.acquire();
                return asked;
            };
        } else if (parts.type().followsPool()) {
            PoolGate gate = parts.transactions().gateOf(null);
            tickets = () -> gate.attempt(parts.group(), onTimer, timer, parts.time());
        } else {
            tickets = null;
        }
    }

    /** Asks for the place unless it has done so. Returns whether the attempt may begin. */
    boolean ask() {
        if (ticket == null && tickets != null) {
            ticket = tickets.get();
        }
        return tickets == null || isReady();
    }

    boolean isReady() {
        return ticket != null && !ticket.isWaiting();
    }

    /** Null if the listener needs no place. */
    @Nullable
    Ticket ticket() {
        return ticket;
    }

    /** An attempt has begun with the ticket, and releases it. */
    void taken() {
        ticket = null;
    }

    void release() {
        if (ticket != null) {
            ticket.release();
            ticket = null;
        }
    }
}
