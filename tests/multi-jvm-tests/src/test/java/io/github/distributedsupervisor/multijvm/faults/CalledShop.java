package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.multijvm.faults.Outcome.Work;
import io.github.distributedsupervisor.multijvm.faults.ShopClients.Load;
import io.github.distributedsupervisor.multijvm.shop.ShopApplication;
import io.github.distributedsupervisor.test.internal.witness.CompleteLines;
import io.github.distributedsupervisor.test.internal.witness.WitnessLog;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A {@link Shop} under the load of {@link CartCallers}, with a second listener that keeps the order of each cart. */
final class CalledShop implements AutoCloseable {

    final Shop shop;
    final ShopReplicas replicas;

    private final List<String> carts;

    /** Starts no replica yet. Each caller has this pause after a success. */
    CalledShop(List<String> carts, Duration pause) throws IOException, InterruptedException {
        this.carts = carts;
        shop = Shop.create();
        replicas = shop.replicas;
        replicas.addOption("-D" + ShopApplication.WITH_ORDERED_LISTENER + "=true");
        pauseCallersFor(pause);
    }

    void pauseCallersFor(Duration pause) throws InterruptedException {
        replicas.clients.ask("callers " + String.join(",", carts) + " " + pause);
    }

    /** Begins the calls, and starts or stops replicas until there are this many. */
    void begin(int count) throws IOException, InterruptedException {
        System.out.println("SEEN a scenario begins at " + Instant.now() + ", with its logs in " + shop.directory);
        shop.load(Load.CALLERS);
        replicas.scaleTo(count);
    }

    /** Waits until the replicas are one cluster of active nodes, and all work flows. */
    void awaitWhole() {
        long count = replicas.indexes().size();
        Shop.patiently("one cluster")
                .until(
                        () -> replicas.askAll("membership"),
                        all -> all.stream()
                                .allMatch(each -> each.containsKey("ACTIVE")
                                        && each.getOrDefault("listed", 0L) == count
                                        && each.getOrDefault("size", 0L) == count));
        replicas.awaitReady();
        Shop.patiently("all work")
                .pollDelay(Shop.CALM)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> flowedBefore(System.nanoTime(), (int) count));
    }

    /** Whether this many replicas have answered for each cart just before a moment, and both listeners have worked. */
    boolean flowedBefore(long moment, int answering) throws IOException, InterruptedException {
        CallPeriod period = new CallPeriod(outcomes(), Map.of(), moment - Shop.CALM.toNanos(), moment);
        return period.calls().allMatch(Outcome::succeeded)
                && period.servedCallers() == (long) answering * carts.size()
                && period.listenerGap().compareTo(Shop.CALM) < 0;
    }

    /** Ends the calls, and returns when the last one had its answer. */
    long endCalls() throws InterruptedException {
        shop.load(Load.NONE);
        Shop.patiently("the last answers")
                .until(() -> replicas.clients.ask("status").getOrDefault("waiting", 1L) == 0);
        return System.nanoTime();
    }

    /** Leaves out the requests that were under way on a replica while it was out of service. */
    CallPeriod between(long from, long to) throws IOException, InterruptedException {
        return new CallPeriod(outcomes(), runs(), from, to);
    }

    private List<Outcome> outcomes() throws IOException, InterruptedException {
        return shop.outcomes().all().stream()
                .filter(each -> !replicas.metAnAbsence(each))
                .toList();
    }

    /** Counts how often the method of each call has begun, on all replicas. */
    private Map<String, Integer> runs() throws IOException {
        Map<String, Integer> runs = new HashMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(shop.directory, "*" + WitnessLog.SUFFIX)) {
            for (Path file : files) {
                CompleteLines.read(
                        file, line -> runs.merge(line.substring(line.lastIndexOf(' ') + 1), 1, Integer::sum));
            }
        }
        return runs;
    }

    /**
     * Asserts what no fault may break. Beside {@link Shop#audit}, the visits must be linearizable, no plain call may
     * have run twice, and the events and messages of each cart must have taken effect in the order of its orders.
     */
    void audit() throws IOException, InterruptedException {
        List<TallyLog.Line> visits = TallyLog.read(shop.directory);
        assertThat(visits).as("visits").anyMatch(line -> line.kind() == TallyLog.Kind.READ && line.value() > 0);
        assertThat(CounterHistory.violations(visits))
                .as("violations of linearizability")
                .isEmpty();

        Map<String, Integer> runs = runs();
        assertThat(replicas.allRequests().stream()
                        .filter(each -> each.work() == Work.PLAIN_CALL)
                        .filter(each -> runs.getOrDefault(each.key(), 0) > 1
                                || (each.succeeded() && !runs.containsKey(each.key()))))
                .as("plain calls that have run twice, or were answered without a run")
                .isEmpty();

        shop.audit();
        List<Outcome> all = shop.outcomes().all();
        Map<String, List<String>> orders =
                shop.database.query("select cart, request from orders order by ordinal").stream()
                        .map(row -> row.split("\\|", -1))
                        .collect(Collectors.groupingBy(
                                row -> row[0], Collectors.mapping(row -> row[1], Collectors.toList())));
        Map<String, String> cartOfOrder = new HashMap<>();
        orders.forEach((cart, keys) -> keys.forEach(key -> cartOfOrder.put(key, cart)));
        for (Work work : List.of(Work.ORDERED_LISTENER, Work.MESSAGE)) {
            assertThat(all.stream()
                            .filter(each -> each.work() == work)
                            .sorted(Comparator.comparingLong(Outcome::ended))
                            .map(Outcome::key)
                            .collect(Collectors.groupingBy(key -> cartOfOrder.getOrDefault(key, Outcome.NONE))))
                    .as("the order of each cart at %s", work)
                    .isEqualTo(orders);
        }
    }

    @Override
    public void close() throws IOException {
        shop.close();
    }
}
