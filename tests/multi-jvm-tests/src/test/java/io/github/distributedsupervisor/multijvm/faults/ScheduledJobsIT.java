package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.multijvm.faults.JobRuns.Counts;
import io.github.distributedsupervisor.multijvm.faults.JobRuns.Fault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.h2.tools.Server;
import org.junit.jupiter.api.Test;

/**
 * Scheduled methods run once in a cluster in memory, although clocks are wrong and nodes are killed, stopped and paused. The
 * same methods run with ShedLock, to compare. {@code -Dfaults.jobs=10m} sets the duration.
 */
class ScheduledJobsIT {

    private static final String NAME = "scheduled-jobs";
    private static final Duration LENGTH =
            Duration.parse("PT" + System.getProperty("faults.jobs", "60s").toUpperCase(Locale.ROOT));
    private static final List<Path> CLOCKS = List.of(
            Path.of("/usr/lib/x86_64-linux-gnu/faketime/libfaketime.so.1"),
            Path.of("/usr/lib/aarch64-linux-gnu/faketime/libfaketime.so.1"));
    private static final int NODES = 3;

    private final Random random = new Random(Scenario.SEED);
    private final Path directory;
    private final NodeProcess[] nodes = new NodeProcess[NODES];
    private final List<Fault> faults = new ArrayList<>();
    private String database = "";

    ScheduledJobsIT() throws Exception {
        directory = FaultCluster.emptyDirectory(NAME);
    }

    @Test
    void eachRunHappensOnce() throws Exception {
        Server server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
        database = "jdbc:h2:tcp://localhost:" + server.getPort() + "/mem:jobs";
        try (Connection connection = DriverManager.getConnection(database, "sa", "");
                Statement statement = connection.createStatement()) {
            statement.execute(JobNode.LOCK_TABLE);
            for (int i = 0; i < NODES; i++) {
                launch(i);
            }
            for (NodeProcess node : nodes) {
                node.awaitReady();
            }
            strikeForAWhile();
        } finally {
            for (NodeProcess node : nodes) {
                if (node != null) {
                    node.kill();
                }
            }
            server.stop();
        }
        judge();
    }

    private void strikeForAWhile() throws Exception {
        long end = System.nanoTime() + LENGTH.toNanos();
        for (int i = 0; i < 3 || System.nanoTime() < end; i++) {
            Thread.sleep(10_000 + random.nextInt(20_000));
            int victim = random.nextInt(NODES);
            NodeProcess node = nodes[victim];
            long began = System.nanoTime();
            switch (i % 3) {
                case 0 -> {
                    node.kill();
                    faults.add(new Fault(node.id(), began, Long.MAX_VALUE));
                    launch(victim);
                    nodes[victim].awaitReady();
                }
                case 1 -> {
                    node.terminate();
                    node.awaitExit();
                    launch(victim);
                    nodes[victim].awaitReady();
                }
                default -> {
                    node.pause();
                    Thread.sleep(20_000); // longer than the 15 s after which the others remove it
                    node.resume();
                    faults.add(new Fault(node.id(), began, System.nanoTime()));
                }
            }
        }
        Thread.sleep(10_000);
    }

    private void launch(int index) throws Exception {
        nodes[index] = NodeProcess.launchApplication(
                JobNode.class,
                ClassPaths.ofTheBuild(),
                index,
                clock(),
                directory,
                "--spring.datasource.url=" + database,
                "--spring.datasource.username=sa",
                "--spring.task.scheduling.pool.size=20",
                "--distributed-supervisor.cluster.lock-directory=" + directory.resolve("locks-" + index),
                "--distributed-supervisor.cluster.port=6701",
                "--distributed-supervisor.cluster.members=127.0.0.1:6701,127.0.0.1:6702,127.0.0.1:6703");
    }

    /** The prefix that gives a command a wrong clock. It is empty if libfaketime is not installed. */
    private List<String> clock() {
        return CLOCKS.stream()
                .filter(Files::exists)
                .findFirst()
                .map(clock -> List.of(
                        "env",
                        "LD_PRELOAD=" + clock,
                        String.format(Locale.ROOT, "FAKETIME=%+.1f", random.nextDouble() * 6 - 3),
                        "FAKETIME_DONT_FAKE_MONOTONIC=1",
                        "FAKETIME_FORCE_MONOTONIC_FIX=0")) // otherwise waits end at once
                .orElse(List.of());
    }

    private void judge() throws Exception {
        JobRuns runs = JobRuns.read(directory, faults);
        Counts once = runs.count(job -> job.startsWith(JobNode.ONCE));
        Counts locked = runs.count(job -> job.startsWith(JobNode.LOCKED));
        String verdict = "SCENARIO " + NAME + " faults=" + faults.size() + " seed=" + Scenario.SEED + " " + once
                + "\nSCENARIO " + NAME + "-shedlock " + locked;
        System.out.println(verdict);
        Files.writeString(FaultCluster.ROOT.resolve(NAME + ".txt"), verdict);
        assertThat(once.twice()).isZero();
        assertThat(once.skipped()).isEmpty();
        assertThat(once.overlaps()).isZero();
    }
}
