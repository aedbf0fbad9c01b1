package com.example.gateway;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** 2,000 chargers on three processes with PostgreSQL and the library's defaults. {@code -Ddevices=100} shrinks it. */
class GatewayFaultsIT {

    private static final String SERVER = System.getProperty("postgresql.url");
    private static final int DEVICES = Integer.getInteger("devices", 2_000);
    private static final int SITES = 20;
    private static final int CALLS_AT_ONCE = 50;

    /** Longer than all leases. */
    private static final Duration OUTAGE = Duration.ofSeconds(15);

    private final List<Replica> replicas = new CopyOnWriteArrayList<>();
    private final List<Device> switchedOn = new CopyOnWriteArrayList<>();
    private final List<Device> switchedOff = new ArrayList<>();
    private final ScheduledExecutorService reconnects = Executors.newSingleThreadScheduledExecutor();
    private int connections;
    private int calls;
    private long phaseBegan = System.nanoTime();

    @AfterEach
    void end() {
        reconnects.shutdownNow();
        replicas.forEach(Replica::close);
    }

    @Test
    void eachWatcherEndsWithTheOpenSockets() throws Exception {
        assumeTrue(SERVER != null, "put .ci/postgresql before the command");
        execute("create database gateway");
        for (int i = 0; i < 3; i++) {
            replicas.add(new Replica(SERVER.replaceFirst("/postgres$", "/gateway")));
            replicas.get(i).start();
        }
        for (int site = 0; site < SITES; site++) {
            assertThat(replicas.get(site % 3).client.send("PUT", "/sites/site-" + site + "?amperes=100"))
                    .isEmpty();
        }
        switchedOn.addAll(IntStream.range(0, DEVICES)
                .mapToObj(i -> new Device("site-" + i % SITES, Integer.toString(i)))
                .toList());
        var unused = reconnects.scheduleWithFixedDelay(this::connectThoseOffline, 0, 1, TimeUnit.SECONDS);
        checkAll("the start");

        killTheOldest();
        restartOneAfterTheOther();
        takeTheDatabaseAway();
    }

    /** Some of its chargers never come back, so only the loss of the node can remove them from the lists. */
    private void killTheOldest() throws Exception {
        Replica victim = replicas.get(0);
        retire(switchedOn.stream()
                .filter(device -> device.connection.port == victim.client.port())
                .limit(DEVICES / 50)
                .toList());
        victim.kill();
        await().until(() -> switchedOn.stream().noneMatch(device -> device.connection.port == victim.client.port()));
        checkAll("a kill");
        victim.start();
        checkAll("the return of the killed replica");
    }

    private void restartOneAfterTheOther() throws Exception {
        for (Replica replica : replicas) {
            replica.stop();
            replica.start();
            switchOffSome();
        }
        checkAll("a rolling restart");
    }

    private void takeTheDatabaseAway() throws Exception {
        execute("alter database gateway allow_connections false");
        execute("select pg_terminate_backend(pid) from pg_stat_activity where datname = 'gateway'");
        long end = System.nanoTime() + OUTAGE.toNanos();
        reconnectSome(0);
        checkChargers("the beginning of an outage");
        await().until(() -> System.nanoTime() - end > 0);
        reconnectSome(1);
        switchOffSome();
        checkAll("more reconnections, still in the outage");

        replicas.get(1).kill();
        await().until(() -> switchedOn.stream()
                .noneMatch(device ->
                        device.connection.port == replicas.get(1).client.port()));
        checkChargers("a kill, still in the outage");

        execute("alter database gateway allow_connections true");
        replicas.get(1).start();
        checkAll("the outage");
        assertThat(replicas.get(0).client.start(switchedOff.get(0)).join()).isEqualTo("status 404");
    }

    /** Runs on one thread, like a load balancer that takes the replicas in turn. */
    private void connectThoseOffline() {
        switchedOn.stream()
                .filter(device -> device.connection == null || device.connection.ended)
                .limit(500)
                .forEach(this::connect);
    }

    private void connect(Device device) {
        List<Replica> serving = serving();
        device.connect(serving.get(connections++ % serving.size()).client.port());
    }

    private List<Replica> serving() {
        return replicas.stream().filter(replica -> replica.serves).toList();
    }

    /** Each tenth charger connects again, and leaves it to the gateway to close its old socket. */
    private void reconnectSome(int first) throws Exception {
        List<Device> chosen = IntStream.range(0, switchedOn.size())
                .filter(i -> i % 10 == first)
                .mapToObj(switchedOn::get)
                .toList();
        List<Device.Connection> old =
                chosen.stream().map(device -> device.connection).toList();
        reconnects.submit(() -> chosen.forEach(this::connect)).get();
        await().until(() -> old.stream().allMatch(connection -> connection.ended));
    }

    private void switchOffSome() throws Exception {
        List<Device> chosen = switchedOn.stream()
                .filter(Device::isOnline)
                .limit(DEVICES / 100)
                .toList();
        retire(chosen);
        chosen.forEach(device -> device.connection.abort());
    }

    private void retire(List<Device> devices) throws Exception {
        reconnects.submit(() -> switchedOn.removeAll(devices)).get();
        switchedOff.addAll(devices);
    }

    /** Checks what needs neither the database nor a worker. */
    private void checkChargers(String after) {
        await().until(() -> switchedOn.stream().allMatch(Device::isOnline));
        List<Device.Connection> sockets =
                switchedOn.stream().map(device -> device.connection).toList();
        Map<String, String> open =
                switchedOn.stream().collect(toMap(Device::name, device -> "node-" + device.connection.port));
        for (Replica replica : serving()) {
            soon(() -> assertThat(differences(replica.client.chargers(), open))
                    .as("the list of a replica after " + after)
                    .isEmpty());
        }
        long listed = System.nanoTime();
        callAll(after);
        for (Replica replica : serving()) {
            assertThat(replica.client.start(switchedOff.isEmpty() ? new Device("site-0", "none") : switchedOff.get(0)))
                    .succeedsWithin(Duration.ofSeconds(20))
                    .isIn("status 404", "status 503");
        }
        assertThat(sockets).as("no socket is closed without a cause").allMatch(Device.Connection::isOpen);
        System.out.printf(
                "SEEN %d chargers after %s: listed after %d s, all called in %d s%n",
                open.size(),
                after,
                TimeUnit.NANOSECONDS.toSeconds(listed - phaseBegan),
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - listed));
        phaseBegan = System.nanoTime();
    }

    private void checkAll(String after) {
        checkChargers(after);
        GatewayClient client = serving().get(0).client;
        for (int i = 0; i < SITES; i++) {
            String site = "site-" + i;
            List<String> open = switchedOn.stream()
                    .filter(device -> device.site.equals(site))
                    .map(Device::name)
                    .sorted()
                    .toList();
            soon(() -> assertThat(client.chargersOf(site))
                    .as("the list of a site after " + after)
                    .isEqualTo(open));
        }
        switchedOn.forEach(device -> device.connection.limits.clear());
        await("a limit for each charger after " + after)
                .until(() -> switchedOn.stream().allMatch(device -> device.connection.limits.contains(90)));
        phaseBegan = System.nanoTime();
    }

    /** No call is repeated, so each must reach the newest socket at its first attempt. */
    private void callAll(String after) {
        List<Device> all = List.copyOf(switchedOn);
        for (int first = 0; first < all.size(); first += CALLS_AT_ONCE) {
            Map<Device, CompletableFuture<String>> answers =
                    all.subList(first, Math.min(all.size(), first + CALLS_AT_ONCE)).stream()
                            .collect(toMap(
                                    device -> device,
                                    device -> elsewhere(device).start(device)));
            answers.forEach((device, answer) -> assertThat(answer.join())
                    .as(device.name() + " after " + after)
                    .isEqualTo(device.connection.answer));
        }
    }

    /** One of the replicas to which a charger is not connected. */
    private GatewayClient elsewhere(Device device) {
        List<GatewayClient> others = serving().stream()
                .map(replica -> replica.client)
                .filter(client -> client.port() != device.connection.port)
                .toList();
        return others.get(calls++ % others.size());
    }

    private static Map<String, String> differences(Map<String, String> listed, Map<String, String> open) {
        Map<String, String> wrong = new HashMap<>(listed);
        wrong.entrySet().removeAll(open.entrySet());
        open.keySet().stream().filter(name -> !listed.containsKey(name)).forEach(name -> wrong.put(name, "missing"));
        return wrong;
    }

    private static void soon(ThrowingRunnable assertion) {
        await().pollInterval(Duration.ofMillis(250)).untilAsserted(assertion);
    }

    private static void execute(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(SERVER, "postgres", "");
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
