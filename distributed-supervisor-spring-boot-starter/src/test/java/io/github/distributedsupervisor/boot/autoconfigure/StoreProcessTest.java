package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.autoconfigure.KeeperProcess.Job;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** What only a real process shows: its heap is small, or it ends. */
@Tag("slow")
class StoreProcessTest {

    private static final String SHARED = ";AUTO_SERVER=TRUE";
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final String cluster = UUID.randomUUID().toString();
    private final int port = 21_000 + 10 * ThreadLocalRandom.current().nextInt(90);

    @TempDir
    private Path folder;

    private List<String> properties(String urlOptions) {
        return List.of(
                "spring.datasource.url=jdbc:h2:file:" + folder.resolve("children") + urlOptions,
                "distributed-supervisor.store.initialize-schema=always",
                "distributed-supervisor.cluster.name=" + cluster,
                "distributed-supervisor.cluster.port=" + port);
    }

    private KeeperProcess process(Job job, String urlOptions, String... options) throws IOException {
        return new KeeperProcess(folder.resolve("output"), job, List.of(options), properties(urlOptions));
    }

    @Test
    void sleepingStatesThatFitIntoTheHeapAreRestored() throws IOException {
        try (ConfigurableApplicationContext node = KeeperProcess.start(properties(""))) {
            putToSleep(node.getBean(DistributedSupervisor.class));
        }

        for (String collector : List.of("-XX:+UseSerialGC", "-XX:+UseG1GC")) {
            try (KeeperProcess small = process(Job.READ, "", "-Xmx192m", collector)) {
                small.awaitJob();
            }
        }
    }

    /** Each save copies its state several times, and an embedded database keeps such copies in the same heap. */
    @Test
    void restoreSavesNothingThatItHasJustLoaded() {
        String times = "SELECT child_name, updated_at FROM supervised_child ORDER BY child_name";
        List<Map<String, Object>> before;
        try (ConfigurableApplicationContext node = KeeperProcess.start(properties(""))) {
            putToSleep(node.getBean(DistributedSupervisor.class));
            before = new JdbcTemplate(node.getBean(DataSource.class)).queryForList(times);
        }

        try (ConfigurableApplicationContext node = KeeperProcess.start(properties(""))) {
            SupervisorOperations operations =
                    node.getBean(DistributedSupervisor.class).operations();
            await().until(() -> operations.overview().children().total() == KeeperProcess.SLEEPERS
                    && operations.local().store().unsaved() == 0);

            assertThat(new JdbcTemplate(node.getBean(DataSource.class))
                            .queryForList(times).stream()
                                    .filter(row -> !before.contains(row))
                                    .count())
                    .as("rewritten rows")
                    .isZero();
        }
    }

    @Test
    void nodeWithSmallHeapJoinsAndListsSleepingStates() throws IOException {
        try (ConfigurableApplicationContext node = KeeperProcess.start(properties(SHARED))) {
            putToSleep(node.getBean(DistributedSupervisor.class));

            try (KeeperProcess small = process(Job.READ, SHARED, "-Xmx192m", "-XX:+UseG1GC")) {
                small.awaitJob();
            }
        }
    }

    private static void putToSleep(DistributedSupervisor supervisor) {
        byte[] state = new byte[KeeperProcess.LARGE];
        new Random(1).nextBytes(state);
        for (int i = 0; i < KeeperProcess.SLEEPERS; i++) {
            supervisor.startChild(ChildSpec.of(Keeper.class).name("keeper-" + i).passivateAfter(Duration.ofSeconds(1)));
            supervisor.call("keeper-" + i, state);
        }
        await().atMost(PATIENCE)
                .until(() ->
                        supervisor.children().values().stream().allMatch(child -> child.status() == ChildStatus.PASSIVE)
                                && supervisor.operations().local().store().unsaved() == 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {SHARED, ";MODE=PostgreSQL;WRITE_DELAY=60000"})
    void storedCheckpointsSurviveTheDeathOfTheProcess(String urlOptions) throws IOException {
        try (KeeperProcess dying = process(Job.WRITE_AND_DIE, urlOptions)) {
            dying.awaitJob();
        }

        assertStatesAreBack(urlOptions);
    }

    @ParameterizedTest
    @ValueSource(strings = {SHARED, ""})
    void statesSurviveNormalEndOfTheProcess(String urlOptions) throws IOException {
        try (KeeperProcess stopping = process(Job.WRITE, urlOptions)) {
            stopping.awaitJob();
            stopping.stop();
        }

        assertStatesAreBack(urlOptions);
    }

    private void assertStatesAreBack(String urlOptions) {
        try (ConfigurableApplicationContext node = KeeperProcess.start(properties(urlOptions))) {
            DistributedSupervisor supervisor = node.getBean(DistributedSupervisor.class);
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(supervisor.children()).hasSize(KeeperProcess.WRITERS));
            assertThat(IntStream.range(0, KeeperProcess.WRITERS)
                            .map(i -> supervisor.<Integer>call("keeper-" + i, "size")))
                    .containsOnly(1);
        }
    }
}
