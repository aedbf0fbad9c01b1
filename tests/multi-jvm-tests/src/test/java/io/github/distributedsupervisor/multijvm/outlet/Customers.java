package io.github.distributedsupervisor.multijvm.outlet;

import io.github.distributedsupervisor.DistributedSupervisor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** The requests that a router sends to this replica. None has a key, and none is retried. */
@Component
public class Customers {

    /** The baskets that all replicas call. Each other one gets a single order. */
    public static final int REGULARS = 20;

    /** The requests to all replicas together. */
    public static final int PER_SECOND = 10;

    private static final int NEW_BASKET_EVERY = 15;
    private static final int AT_ONCE = 8;

    private final DistributedSupervisor supervisor;
    private final Journal journal;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
    private final Semaphore free = new Semaphore(AT_ONCE, true);

    private int percent;
    private int credit;
    private int sent;

    @SuppressWarnings("FutureReturnValueIgnored") // it runs until the process ends
    Customers(DistributedSupervisor supervisor, Journal journal) {
        this.supervisor = supervisor;
        this.journal = journal;
        clock.scheduleWithFixedDelay(this::tick, 0, 1_000 / PER_SECOND, TimeUnit.MILLISECONDS);
    }

    /** Sets this replica's share in percent, and waits for the requests that are under way. */
    public synchronized void route(int share) {
        percent = share;
        free.acquireUninterruptibly(AT_ONCE);
        free.release(AT_ONCE);
    }

    private synchronized void tick() {
        credit = Math.min(credit + percent, 200);
        if (percent > 0 && credit >= 100 && free.tryAcquire()) {
            credit -= 100;
            String request = journal.node() + "-" + ++sent;
            String basket = sent % NEW_BASKET_EVERY == 0
                    ? "new-" + request
                    : "regular-" + ThreadLocalRandom.current().nextInt(REGULARS);
            threads.execute(() -> order(request, basket));
        }
    }

    private void order(String request, String basket) {
        try {
            supervisor
                    .entity(Basket.class, basket)
                    .order(request, "sku-" + ThreadLocalRandom.current().nextInt(3));
            journal.write("answer", basket, request, "");
        } catch (RuntimeException e) {
            LoggerFactory.getLogger(Customers.class).error("the request {} has failed", request, e);
            journal.write("failure", basket, request, e);
        } finally {
            free.release();
        }
    }
}
