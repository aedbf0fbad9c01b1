package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.multijvm.faults.Outcome.Work;
import io.github.distributedsupervisor.multijvm.faults.TallyLog.Kind;
import io.github.distributedsupervisor.multijvm.shop.Visit;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls each cart through each replica, with one thread for each pair. A caller waits for its answer, so a failover
 * never fills the threads of a replica. It sends an order every two seconds, and each kind of {@link Visit} in between.
 * The visits also go to a {@link TallyLog}, so that {@link CounterHistory} can check them.
 */
final class CartCallers {

    private static final Duration BETWEEN_ORDERS = Duration.ofSeconds(2);
    private static final Duration AFTER_FAILURE = Duration.ofMillis(100);
    private static final int MAX_BACK_OFF = 8;
    private static final List<Visit> VISITS = List.of(Visit.values());
    private static final int NOT_DELIVERED = 503;

    private final HttpClient http;
    private final TallyLog visits;
    private final Consumer<Outcome> outcomes;
    private final Map<String, AtomicBoolean> goesOn = new HashMap<>();
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicInteger threads = new AtomicInteger();
    private volatile List<String> carts = List.of();
    private volatile Duration pause = Duration.ZERO;

    CartCallers(HttpClient http, TallyLog visits, Consumer<Outcome> outcomes) {
        this.http = http;
        this.visits = visits;
        this.outcomes = outcomes;
    }

    /** Sets the carts of later callers, and how long each caller pauses after a success. */
    void configure(List<String> newCarts, Duration newPause) {
        carts = newCarts;
        pause = newPause;
    }

    /** Starts the callers of these replicas, and lets all others end after their current calls. */
    synchronized void callThrough(List<String> replicas) {
        goesOn.forEach((replica, flag) -> flag.set(replicas.contains(replica)));
        goesOn.keySet().retainAll(replicas);
        replicas.forEach(replica -> goesOn.computeIfAbsent(replica, this::startCallers));
    }

    void readEachCartThrough(String replica) {
        carts.forEach(cart -> start(() -> call(replica, cart, Visit.READ)));
    }

    /** Counts the callers that have not ended. */
    int count() {
        return threads.get();
    }

    private AtomicBoolean startCallers(String replica) {
        AtomicBoolean flag = new AtomicBoolean(true);
        for (String cart : carts) {
            start(() -> keepCalling(replica, cart, flag));
        }
        return flag;
    }

    private void start(Runnable caller) {
        threads.incrementAndGet();
        new Thread(() -> {
                    caller.run();
                    threads.decrementAndGet();
                })
                .start();
    }

    private void keepCalling(String replica, String cart, AtomicBoolean flag) {
        int position = carts.indexOf(cart);
        LockSupport.parkNanos(pause.toNanos() * position / carts.size());
        long nextOrder = System.nanoTime() + BETWEEN_ORDERS.toNanos() * position / carts.size();
        int failures = 0;
        while (flag.get()) {
            boolean orders = System.nanoTime() >= nextOrder;
            Visit visit = orders ? null : VISITS.get(position++ % VISITS.size());
            failures = call(replica, cart, visit) ? 0 : Math.min(MAX_BACK_OFF, failures + 1);
            if (orders) { // from its answer, or slow orders would leave no room for visits
                nextOrder = System.nanoTime() + BETWEEN_ORDERS.toNanos();
            }
            LockSupport.parkNanos((failures == 0 ? pause : AFTER_FAILURE.multipliedBy(failures)).toNanos());
        }
    }

    /** Sends a visit, or else an order, and returns whether it has succeeded. */
    private boolean call(String replica, String series, @Nullable Visit visit) {
        String key = "call-" + calls.incrementAndGet();
        String cart = series.equals(ShopClients.NEW) ? key : series;
        long began = System.nanoTime();
        if (visit != null && visit.adds()) {
            visits.write(Kind.SENT, cart, began, 0);
        }
        Answer answer = post(replica, "/carts/" + cart + (visit == null ? "/orders/" : "/visits/" + visit + "/") + key);
        long ended = System.nanoTime();
        if (visit != null && answer.status() == Outcome.OK) {
            visits.write(visit.adds() ? Kind.ADDED : Kind.READ, cart, began, Long.parseLong(answer.body()));
        } else if (visit != null && visit.adds() && answer.status() == NOT_DELIVERED) {
            visits.write(Kind.REFUSED, cart, began, 0);
        }
        Work work = visit == null ? Work.ENTITY : visit == Visit.ADD_ONCE ? Work.ONCE : Work.PLAIN_CALL;
        outcomes.accept(new Outcome(work, series, key, replica, began, ended, answer.status()));
        return answer.status() == Outcome.OK;
    }

    private record Answer(int status, String body) {}

    private Answer post(String replica, String path) {
        HttpRequest request = ShopClients.request(replica, path)
                .timeout(ShopClients.REQUEST_TIMEOUT)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
            return new Answer(response.statusCode(), response.body());
        } catch (IOException | InterruptedException e) {
            return new Answer(0, "");
        }
    }
}
