package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/** Two replicas of {@code examples/accounts} on PostgreSQL. */
@Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DatabaseAccountsIT {

    private static final Path EXAMPLE = Path.of("../../examples/accounts/target/classes");
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int CLIENTS = 2;

    /** Longer than a lease and Hazelcast's heartbeat timeout. */
    private static final long FAULT_MILLIS = 20_000;

    private final Process[] processes = new Process[3];
    private FaultNetwork network;
    private FaultDatabase database;
    private Path logs;

    @BeforeEach
    void start(TestInfo test) throws Throwable {
        assertThat(EXAMPLE).as("the compiled example").isDirectory();
        logs = Files.createTempDirectory(
                Files.createDirectories(Path.of("target/accounts")),
                test.getTestMethod().orElseThrow().getName());
        network = FaultNetwork.create(3);
        database = FaultDatabase.in(network);
        processes[CLIENTS] = java(CLIENTS, AccountClients.class.getName(), network.address(0), network.address(1))
                .start();
        launch(0);
        launch(1);
        awaitBoth();
        during("open 0", "no fault", () -> {});
    }

    @AfterEach
    void stop() throws IOException {
        Stream.of(processes)
                .filter(Objects::nonNull)
                .forEach(process -> process.destroyForcibly().onExit().join());
        try {
            if (database != null) {
                database.close();
            }
        } finally {
            if (network != null) {
                network.close();
            }
        }
    }

    @Test
    void eachConfirmedTransferIsBookedOnce() throws Throwable {
        for (int replica : List.of(0, 1)) {
            during("transfer 2500", "kill", () -> {
                kill(replica);
                launch(replica);
            });
            during("transfer 2500", "pause", () -> pause(replica));
            during("transfer 2500", "split", this::split);
            during("transfer 2500", "restart of the database", database::restart);
        }
    }

    @Test
    void killFailsNoCallOfTheOtherReplica() throws Throwable {
        for (int victim : List.of(0, 1)) {
            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> Integer.parseInt(ask("hosted " + victim)) >= 30);
            assertThat(during("deposit " + (1 - victim), "kill", () -> kill(victim)))
                    .isEqualTo("{200=3000}");
            launch(victim);
            awaitBoth();
        }
    }

    private String during(String load, String name, Executable fault) throws Throwable {
        awaitBoth();
        assertThat(ask(load)).as("see %s", logs).isEqualTo("busy");
        fault.execute();
        String statuses = processes[CLIENTS].inputReader().readLine();
        System.out.println("SEEN " + load + ", " + name + ": statuses " + statuses);
        assertThat(statuses).as("see %s", logs).isNotNull();
        awaitAudit();
        return statuses;
    }

    /** Nothing changes once all messages have arrived. */
    private void awaitAudit() throws IOException, InterruptedException {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> database.number("select count(*) from supervised_message") == 0);
        assertThat(ask("audit 0")).isEqualTo("created=0 wrong_accounts=0 wrong_in_list=0");
        assertThat("bookings=" + database.number("select count(*) from booking"))
                .isEqualTo(ask("bookings 0"));
    }

    private void awaitBoth() {
        await("both replicas")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> ask("ping 0").equals("status=404") && ask("ping 1").equals("status=404"));
    }

    private String ask(String command) throws IOException {
        processes[CLIENTS].outputWriter().append(command).append('\n').flush();
        return processes[CLIENTS].inputReader().readLine();
    }

    private void launch(int replica) throws IOException {
        processes[replica] = java(
                        replica,
                        "com.example.accounts.AccountsApplication",
                        "--spring.profiles.active=postgresql",
                        "--spring.datasource.url=" + database.url(),
                        "--logging.level.com.example.accounts=warn",
                        "--server.address=" + network.address(replica),
                        "--management.endpoints.web.exposure.include=supervisor",
                        "--distributed-supervisor.node-name=replica-" + replica,
                        "--distributed-supervisor.cluster.lock-directory="
                                + logs.resolve("locks-" + replica).toAbsolutePath())
                .redirectOutput(logOf(replica))
                .start();
    }

    private ProcessBuilder java(int node, String... arguments) {
        List<String> command = new ArrayList<>(network.commandPrefix(node));
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx384m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                EXAMPLE + File.pathSeparator + ClassPaths.withJpa()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectError(logOf(node));
    }

    private ProcessBuilder.Redirect logOf(int node) {
        return ProcessBuilder.Redirect.appendTo(logs.resolve(node + ".log").toFile());
    }

    private void kill(int replica) {
        processes[replica].destroyForcibly().onExit().join();
    }

    private void pause(int replica) throws Exception {
        FaultNetwork.run("sh", "kill -STOP " + processes[replica].pid());
        Thread.sleep(FAULT_MILLIS);
        FaultNetwork.run("sh", "kill -CONT " + processes[replica].pid());
    }

    /** The clients and the database still reach both replicas. */
    private void split() throws Exception {
        network.cutOneWay(0, 1);
        network.cutOneWay(1, 0);
        Thread.sleep(FAULT_MILLIS);
        network.heal();
    }
}
