package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.internal.bridge.FairShareGate.Ticket;
import io.github.distributedsupervisor.internal.bridge.FairSharePolicy.Group;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Admits the library's work to one connection pool of the application. Each transaction takes a place. Any thread.
 *
 * <p>The attempt of a listener without a transaction may borrow a connection unseen, or only wait for a provider. Such
 * attempts are counted apart, so that they keep no transaction out. They stop counting while the pool shows that it has
 * room, so that those which hang keep no other listener out.
 */
public final class PoolGate {

    /** The size of HikariCP's pool by default. */
    private static final int USUAL_SIZE = 10;

    /** The time in which an attempt that begins with a query shows in the pool. */
    private static final long LOOK_MILLIS = 50;

    private static final long SLOW_MILLIS = 250;

    private final int size;
    private final @Nullable IntSupplier borrowed;
    private final FairSharePolicy policy;
    private final FairShareGate transactions;
    private final FairShareGate services;
    private final FairShareGate attempts;
    private final FairShareGate spare = new FairShareGate(FairSharePolicy.of(1));

    // guarded by this object; the oldest attempt comes first
    private final Map<Ticket, Long> begunAt = new LinkedHashMap<>();
    private long lookedAt = Long.MIN_VALUE / 2;

    /** @param borrowed counts the borrowed connections, on any thread and without blocking; null if the pool does not tell */
    public PoolGate(int size, @Nullable IntSupplier borrowed) {
        this.size = size;
        this.borrowed = borrowed;
        this.policy = FairSharePolicy.ofConnections(size);
        this.transactions = new FairShareGate(policy);
        this.services = policy.forCalls() > 0 ? transactions : new FairShareGate(policy);
        this.attempts = new FairShareGate(FairSharePolicy.ofAttempts(size));
    }

    /** For a pool that tells nothing about itself. */
    public static PoolGate ofUnknownPool() {
        return new PoolGate(USUAL_SIZE, null);
    }

    public FairShareGate transactions() {
        return transactions;
    }

    /** The transaction of a service may call a child. So it must not hold the only place of a pool of two. */
    FairShareGate services() {
        return services;
    }

    /** Has one place, for the transactions of services that have waited too long. */
    FairShareGate spare() {
        return spare;
    }

    /** Whether the pool tells that background work could borrow one more connection. */
    boolean hasRoom() {
        return borrowed != null && hasRoom(borrowed.getAsInt());
    }

    private boolean hasRoom(int used) {
        return used < policy.places() - policy.forCalls();
    }

    /** Acquires a ticket for an attempt without a transaction. The attempt may begin when the ticket no longer waits. */
    public Ticket attempt(Group listener, Consumer<Ticket> granted, Timer timer, Time time) {
        Ticket ticket = attempts.ticket(listener, admitted -> {
            begins(admitted, time.millis());
            granted.accept(admitted);
        });
        if (ticket.acquire()) {
            begins(ticket, time.millis());
        } else {
            lookWhileWaiting(ticket, timer, time);
        }
        return ticket;
    }

    private synchronized void begins(Ticket attempt, long now) {
        begunAt.keySet().removeIf(each -> !each.isGranted());
        begunAt.put(attempt, now);
    }

    private void lookWhileWaiting(Ticket ticket, Timer timer, Time time) {
        if (ticket.isWaiting()) {
            lapsed(time.millis()).forEach(Ticket::release);
            timer.after(LOOK_MILLIS, () -> lookWhileWaiting(ticket, timer, time));
        }
    }

    /** The attempts that stop counting: all if the pool is almost idle, and one slow attempt if it has room. */
    private synchronized List<Ticket> lapsed(long now) {
        if (Math.abs(now - lookedAt) < LOOK_MILLIS) {
            return List.of();
        }
        lookedAt = now;
        int used = Math.max(borrowed == null ? size / 2 : borrowed.getAsInt(), transactions.held());
        boolean idle = used <= size / 4;
        return begunAt.entrySet().stream()
                .filter(each ->
                        each.getKey().isGranted() && now - each.getValue() >= (idle ? LOOK_MILLIS : SLOW_MILLIS))
                .limit(idle ? begunAt.size() : hasRoom(used) ? 1 : 0)
                .map(Map.Entry::getKey)
                .toList();
    }
}
