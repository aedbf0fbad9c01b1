package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.multijvm.faults.Outcome.Work;
import io.github.distributedsupervisor.multijvm.shop.ShopApplication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

/** The {@link ShopApplication} under load, with its network and database. It measures one scenario after another. */
final class Shop implements AutoCloseable {

    /** Longer than the longest default of the outage tolerance, so that a slow recovery is measured too. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(3);

    /** A scenario ends when all work has succeeded within this time, and none has failed. */
    static final Duration CALM = Duration.ofSeconds(4);

    /** Whether the replicas reach PostgreSQL through PgBouncer. */
    static final boolean POOLED = Boolean.getBoolean("faults.pooler");

    final FaultNetwork network;
    final FaultDatabase database;
    final ShopReplicas replicas;
    final Path directory;

    private final @Nullable FaultPooler pooler;
    private FaultDatabase primary;
    private long began;
    private boolean settled;

    private Shop(FaultNetwork network) throws IOException, InterruptedException {
        this.network = network;
        database = FaultDatabase.in(network);
        primary = database;
        database.execute(ShopApplication.SCHEMA);
        directory = Files.createTempDirectory(Files.createDirectories(Path.of("target/faults")), "availability-")
                .toAbsolutePath();
        pooler = POOLED ? new FaultPooler() : null;
        replicas = new ShopReplicas(network, POOLED ? FaultPooler.URL : database.url(), directory);
    }

    static Shop create() throws IOException, InterruptedException {
        FaultNetwork network = FaultNetwork.create(ShopReplicas.ADDRESSES);
        try {
            return new Shop(network);
        } catch (Throwable e) {
            network.close();
            throw e;
        }
    }

    static ConditionFactory patiently(String what) {
        return await(what).atMost(MAX_WAIT).pollInterval(Duration.ofMillis(250));
    }

    /** Begins to measure when this many replicas are active, and all work flows. */
    void begin(int count, ShopClients.Load load) throws IOException, InterruptedException {
        settled = false;
        began = System.nanoTime();
        load(ShopClients.Load.LIGHT);
        scaleTo(count);
        load(load);
        began = System.nanoTime();
        System.out.println("SEEN a scenario begins at " + Instant.now() + ", with its logs in " + directory);
    }

    void load(ShopClients.Load load) throws InterruptedException {
        replicas.clients.ask("load " + load);
    }

    /** Changes the number of replicas, and waits until all are active and all work flows. */
    void scaleTo(int count) throws IOException, InterruptedException {
        replicas.scaleTo(count);
        patiently("active replicas")
                .until(
                        () -> replicas.askAll("membership"),
                        all -> all.stream()
                                .allMatch(each ->
                                        each.containsKey("ACTIVE") && each.getOrDefault("listed", 0L) == count));
        awaitCalm();
    }

    /** Closes one of the {@code Gates}, and waits until it holds this many threads. */
    void hold(String gate, int threads) throws InterruptedException {
        replicas.askAll("close " + gate);
        patiently("work at the gate " + gate).until(() -> replicas.count("caught " + gate) >= threads);
    }

    void release() throws InterruptedException {
        replicas.askAll("open");
    }

    /** Reads the results from this server from now on. */
    void follow(FaultDatabase promoted) {
        primary = promoted;
    }

    void awaitCalm() {
        patiently("the work that does not flow")
                .pollDelay(CALM)
                .pollInterval(Duration.ofSeconds(1))
                .until(this::troubledWork, List::isEmpty);
    }

    private List<Work> troubledWork() throws IOException, InterruptedException {
        long since = System.nanoTime() - CALM.toNanos();
        Outcomes outcomes = outcomes();
        return Outcomes.REGULAR.stream()
                .filter(work -> outcomes.backAt(work, since).isEmpty()
                        || outcomes.failures(work).stream().anyMatch(each -> each.ended() > since))
                .toList();
    }

    Outcomes outcomes() throws IOException, InterruptedException {
        long now = System.nanoTime();
        Stream<Outcome> background = primary.query("select kind, request, nanos from background").stream()
                .map(Outcome::ofRow);
        return new Outcomes(
                Stream.concat(replicas.requests().stream(), background).toList(), began, now);
    }

    /** Awaits the recovery, adds a row to the table, and asserts what holds in every scenario. */
    Outcomes end(String event) throws IOException, InterruptedException {
        awaitCalm();
        long ended = System.nanoTime();
        load(ShopClients.Load.NONE);
        patiently("the last answers").until(() -> replicas.clients.ask("status").getOrDefault("waiting", 1L) == 0);
        Outcomes outcomes = new Outcomes(outcomes().all(), began, ended);
        AvailabilityTable.add(event, outcomes);
        audit();
        settled = true;
        return outcomes;
    }

    /** Retries the failed orders with their keys. Then each order must have had each of its effects once. */
    void audit() throws IOException, InterruptedException {
        patiently("the retries").until(() -> replicas.clients.ask("retry").getOrDefault("unconfirmed", 1L) == 0);
        patiently("the messages and events")
                .until(
                        () -> primary.query("select receiver, attempts, failure from supervised_message"),
                        List::isEmpty);
        Outcomes ever = new Outcomes(outcomes().all(), Long.MIN_VALUE, Long.MAX_VALUE);
        List<String> confirmed = keys(ever, Work.ENTITY);
        assertThat(primary.query("select request from orders").stream().sorted().toList())
                .as("orders")
                .isNotEmpty()
                .isEqualTo(confirmed);
        assertThat(keys(ever, Work.LISTENER)).as("handled events").isEqualTo(confirmed);
        assertThat(keys(ever, Work.MESSAGE)).as("handled messages").isEqualTo(confirmed);
        assertThat(keys(ever, Work.JOB)).as("due times of the job").doesNotHaveDuplicates();
        assertThat(primary.query("select cart from orders group by cart"
                        + " having count(distinct ordinal) <> count(*) or max(ordinal) <> count(*)"))
                .as("carts whose states differ from their orders")
                .isEmpty();
        assertThat(Referee.read(directory, replicas.pauses()).overlapsOfEntities())
                .as("two instances at once, except for work that a freeze has interrupted")
                .allMatch(Referee.Overlap::afterPause);
    }

    private static List<String> keys(Outcomes outcomes, Work work) {
        return outcomes.of(work)
                .filter(Outcome::succeeded)
                .map(Outcome::key)
                .sorted()
                .toList();
    }

    /** Whether the last scenario has recovered, so that the next one can use the same processes. */
    boolean isSettled() {
        return settled;
    }

    @Override
    public void close() throws IOException {
        try (network;
                database;
                pooler) {
            replicas.close();
        }
    }
}
