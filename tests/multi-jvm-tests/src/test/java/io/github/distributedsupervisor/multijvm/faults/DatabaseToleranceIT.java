package io.github.distributedsupervisor.multijvm.faults;

import static io.github.distributedsupervisor.multijvm.faults.Shop.patiently;
import static io.github.distributedsupervisor.multijvm.mailing.MailingApplication.WORKER;
import static io.github.distributedsupervisor.multijvm.mailing.Mailings.QUICK;
import static io.github.distributedsupervisor.multijvm.mailing.Mailings.SLOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.multijvm.mailing.Mailings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In one application without settings, a job's run and a worker have the long outage tolerance, and an entity the short one. */
class DatabaseToleranceIT {

    private static final Duration OUTAGE = Duration.ofSeconds(15);

    /** One mailing ends during the outage, and one after it. One node sees the database restart, and two see it fall silent. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void mailingsFinishOnceThroughAnOutage(int nodes) throws Exception {
        try (Replicas replicas = new Replicas()) {
            List<String> mailings = new ArrayList<>(List.of(QUICK, SLOW));
            for (int index = 0; index < nodes; index++) {
                replicas.start(index);
                mailings.add(Mailings.PLAIN + index);
            }
            NodeProcess first = replicas.running.get(0);
            patiently("all nodes").until(() -> number(first, "listed", "count") == nodes);
            patiently("the first mails").until(() -> mailings.stream().allMatch(replicas::hasBegun));
            assertThat(number(first, "add", "count")).isOne();

            replicas.letMailingsGo();
            if (nodes == 1) {
                replicas.database.restartAfter(OUTAGE);
            } else {
                replicas.network.cutOffDatabase(0, 1);
                Thread.sleep(OUTAGE.toMillis());
                replicas.network.heal();
            }

            patiently("the saved ends of the runs").until(() -> replicas.idleJobs() == 2);
            assertThat(number(first, "add", "count")).isEqualTo(2);
            List<String> eachOnce =
                    IntStream.range(0, Mailings.MAILS).mapToObj(String::valueOf).toList();
            patiently("each mail once").during(DatabaseCluster.LEASE).untilAsserted(() -> {
                for (String mailing : mailings) {
                    assertThat(replicas.mailsOf(mailing)).as(mailing).isEqualTo(eachOnce);
                }
            });
        }
    }

    @Test
    void afterACrashOfAllNodesOnlyTheWorkerAndTheRunWait() throws Exception {
        try (Replicas replicas = new Replicas()) {
            NodeProcess crashed = replicas.start(0);
            assertThat(number(crashed, "add", "count")).isOne();
            patiently("the worker").until(() -> crashed.ask("local").containsKey(WORKER));
            replicas.letMailingsGo();
            patiently("the end of one run")
                    .until(() -> replicas.hasBegun(QUICK)
                            && replicas.mailsOf(QUICK).size() == Mailings.MAILS
                            && replicas.idleJobs() == 1);
            crashed.kill();
            replicas.network.unplug(0);

            NodeProcess successor = replicas.start(1);

            assertThat(number(successor, "add", "count")).isEqualTo(2);
            Duration untilAnswer = Duration.ofNanos(number(successor, "age", "nanos"));
            patiently("the idle job").until(() -> successor.ask("local").containsKey(QUICK));
            assertThat(successor.ask("local")).doesNotContainKeys(WORKER, SLOW);
            successor.ask("accept");
            patiently("the others")
                    .untilAsserted(() -> assertThat(successor.ask("local")).containsKeys(WORKER, SLOW));
            TimeLimits.check(
                    "until the entity answers, from the creation of the beans", untilAnswer, Duration.ofSeconds(15));
        }
    }

    private static long number(NodeProcess node, String command, String key) throws InterruptedException {
        return Objects.requireNonNull(node.ask(command).get(key));
    }

    /** Each is like a machine of its own. */
    private static final class Replicas implements AutoCloseable {

        final Path directory = Files.createTempDirectory(
                        Files.createDirectories(Path.of("target/faults")), "tolerance-")
                .toAbsolutePath();
        final FaultNetwork network = FaultNetwork.create(2);
        final FaultDatabase database;
        final List<NodeProcess> running = new ArrayList<>();

        Replicas() throws IOException, InterruptedException {
            try {
                database = FaultDatabase.in(network);
            } catch (Throwable e) {
                network.close();
                throw e;
            }
        }

        NodeProcess start(int index) throws IOException, InterruptedException {
            List<String> command = new ArrayList<>(network.commandPrefix(index));
            command.addAll(List.of(
                    NodeProcess.JAVA,
                    "-Xmx256m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-Djava.io.tmpdir=" + Files.createDirectory(directory.resolve("tmp-" + index)),
                    "-cp",
                    ClassPaths.ofTheBuild(),
                    MailingNode.class.getName(),
                    "--mails=" + directory,
                    "--spring.application.name=mailing",
                    "--spring.main.web-application-type=none",
                    "--spring.datasource.url=" + database.url(),
                    "--distributed-supervisor.node-name=" + index));
            NodeProcess node = NodeProcess.launch("node-" + index, command, directory);
            running.add(node);
            node.awaitReady();
            return node;
        }

        void letMailingsGo() throws IOException {
            Files.createFile(directory.resolve(Mailings.GO));
        }

        boolean hasBegun(String mailing) {
            return Files.exists(directory.resolve(mailing));
        }

        List<String> mailsOf(String mailing) throws IOException {
            return Files.readAllLines(directory.resolve(mailing));
        }

        long idleJobs() throws IOException, InterruptedException {
            return database.number(
                    "select count(*) from supervised_child where position('~between-runs' in content) > 0");
        }

        @Override
        public void close() throws IOException {
            try (network;
                    database) {
                running.forEach(NodeProcess::kill);
            }
        }
    }
}
