package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.multijvm.faults.Outcome.Work;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * The process that plays the customers, the load balancer and the probes of the {@link Shop}. It logs each {@link
 * Outcome} to the file in its argument. A replica gets plain requests once it has been live, and orders once it has
 * been ready. Later failures of its probes are only logged.
 */
final class ShopClients {

    /** Stands for another cart in each request. */
    static final String NEW = "new";

    static final List<String> CARTS = List.of("0", "1", "2", "3", "4", "5", "6", NEW);
    static final String HANGING_CART = "hanging";

    private static final Duration TICK = Duration.ofMillis(250);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);
    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    enum Load {
        NONE,
        /** Like {@link #STEADY}, but each cart has at most one request under way. */
        LIGHT,
        /** Two plain requests and four orders a second, however many are waiting. */
        STEADY,
        /** Like {@link #STEADY}, and eight calls a second to one more cart. */
        WITH_HANGING_CART,
        /** Only the probes and the {@link CartCallers}. */
        CALLERS
    }

    private record Purchase(String series, String key) {}

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final PrintStream log;
    private final List<String> replicas = new ArrayList<>();
    private final List<String> live = new ArrayList<>();
    private final List<String> ready = new ArrayList<>();
    private final List<String> underWay = new ArrayList<>();
    private final List<Purchase> failed = new ArrayList<>();
    private final CartCallers callers;
    private Load load = Load.NONE;
    private int ticks;

    private ShopClients(Path file) throws IOException {
        log = new PrintStream(new FileOutputStream(file.toFile()), true, StandardCharsets.UTF_8);
        callers = new CartCallers(http, new TallyLog(file.getParent(), "visits"), this::note);
    }

    public static void main(String[] arguments) throws IOException {
        ShopClients clients = new ShopClients(Path.of(arguments[0]));
        new Thread(clients::run, "load").start();
        Answers.serve(line -> clients.answer(line.split(" ", -1)));
    }

    private synchronized String answer(String[] words) {
        switch (words[0]) {
            case "add" -> replicas.add(words[1]);
            case "remove" -> Stream.of(replicas, live, ready).forEach(each -> each.remove(words[1]));
            case "admit" -> admit(words[1], ready);
            case "callers" -> callers.configure(List.of(words[1].split(",")), Duration.parse(words[2]));
            case "read" -> callers.readEachCartThrough(words[1]);
            case "load" -> load = Load.valueOf(words[1]);
            case "retry" -> {
                for (int i = underWay.size(); i < CARTS.size() && !failed.isEmpty(); i++) {
                    order(failed.remove(0));
                }
            }
            case "status" -> {}
            default -> {
                return "error: unknown command";
            }
        }
        directCallers();
        int waiting = underWay.size() + callers.count();
        return "ready=" + ready.size() + " waiting=" + waiting + " unconfirmed=" + (waiting + failed.size());
    }

    private void admit(String replica, List<String> passed) {
        if (replicas.contains(replica) && !passed.contains(replica)) {
            passed.add(replica);
        }
    }

    private void directCallers() {
        callers.callThrough(load == Load.CALLERS ? ready : List.of());
    }

    private void run() {
        while (true) {
            tick();
            LockSupport.parkNanos(TICK.toNanos());
        }
    }

    private synchronized void tick() {
        if (load == Load.NONE) {
            return;
        }
        ticks++;
        for (String replica : replicas) {
            if (ticks % 4 == 0 || !ready.contains(replica)) {
                probe(replica, "liveness", live);
                probe(replica, "readiness", ready);
            }
        }
        if (load == Load.CALLERS) {
            directCallers();
            return;
        }
        if (ticks % 2 == 0 && !live.isEmpty()) {
            post(Work.PLAIN, Outcome.NONE, Outcome.NONE, live.get(ticks / 2 % live.size()), "/plain");
        }
        if (ready.isEmpty()) {
            return;
        }
        String cart = CARTS.get(ticks % CARTS.size());
        if (load != Load.LIGHT || !underWay.contains(cart)) {
            order(new Purchase(cart, "order-" + ticks));
        }
        for (int i = 0; load == Load.WITH_HANGING_CART && i < 2; i++) {
            post(
                    Work.HANGING,
                    HANGING_CART,
                    Outcome.NONE,
                    ready.get(i % ready.size()),
                    "/carts/" + HANGING_CART + "/provider");
        }
    }

    /** Sends an order. The replicas alternate, also among the orders of one cart. */
    private void order(Purchase purchase) {
        String cart = purchase.series().equals(NEW) ? purchase.key() : purchase.series();
        String replica = ready.get((ticks + ticks / CARTS.size()) % ready.size());
        post(Work.ENTITY, purchase.series(), purchase.key(), replica, "/carts/" + cart + "/orders/" + purchase.key());
    }

    private void post(Work work, String series, String key, String replica, String path) {
        long began = System.nanoTime();
        send(
                series,
                request(replica, path).timeout(REQUEST_TIMEOUT).POST(HttpRequest.BodyPublishers.noBody()),
                status -> note(new Outcome(work, series, key, replica, began, System.nanoTime(), status)));
    }

    private synchronized void note(Outcome outcome) {
        log.println(outcome.line());
        if (outcome.work() == Work.ENTITY && !outcome.succeeded()) {
            failed.add(new Purchase(outcome.series(), outcome.key()));
        }
    }

    private void probe(String replica, String group, List<String> passed) {
        boolean counts = passed.contains(replica);
        if (!counts && underWay.contains(replica + group)) {
            return;
        }
        long began = System.nanoTime();
        send(replica + group, request(replica, "/actuator/health/" + group).timeout(PROBE_TIMEOUT), status -> {
            if (counts) {
                log.println(
                        new Outcome(Work.PROBE, group, Outcome.NONE, replica, began, System.nanoTime(), status).line());
            } else if (status == Outcome.OK) {
                admit(replica, passed);
            }
        });
    }

    static HttpRequest.Builder request(String replica, String path) {
        return HttpRequest.newBuilder(URI.create("http://" + replica + ":8080" + path));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failure becomes the status 0
    private void send(String name, HttpRequest.Builder request, IntConsumer onStatus) {
        underWay.add(name);
        http.sendAsync(request.build(), HttpResponse.BodyHandlers.discarding()).whenComplete((response, failure) -> {
            synchronized (this) {
                onStatus.accept(failure == null ? response.statusCode() : 0);
                underWay.remove(name);
            }
        });
    }
}
