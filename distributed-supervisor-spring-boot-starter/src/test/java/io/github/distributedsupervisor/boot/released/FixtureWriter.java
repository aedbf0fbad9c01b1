package io.github.distributedsupervisor.boot.released;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.DistributedObject;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.ringbuffer.Ringbuffer;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Restart;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Writes the fixtures of a release when it runs with the jars of that release; see {@code .ci/fixtures}. */
final class FixtureWriter {

    private FixtureWriter() {}

    /** The only argument is the directory to write to. */
    public static void main(String[] arguments) throws Exception {
        write(Path.of(arguments[0]), supervisor -> {});
    }

    static String newDatabase() {
        return "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    }

    static int somePort() {
        return 21_000 + 10 * ThreadLocalRandom.current().nextInt(190);
    }

    /** Starts a node that uses the database only as its store, unless the settings of a mode are given. */
    static ConfigurableApplicationContext start(String url, int port, String node, String... mode) {
        String[] addresses = {"distributed-supervisor.cluster.members=127.0.0.1:" + port};
        return new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .properties("spring.main.banner-mode=off")
                .properties(mode.length == 0 ? addresses : mode)
                .run(
                        "--spring.datasource.url=" + url,
                        "--spring.datasource.username=sa",
                        "--distributed-supervisor.store.type=jdbc",
                        "--distributed-supervisor.node-name=" + node,
                        "--distributed-supervisor.cluster.port=" + port,
                        "--distributed-supervisor.cluster.name=shop");
    }

    static void write(Path directory, Consumer<DistributedSupervisor> more, String... mode) throws Exception {
        writeWithBeans(directory, node -> more.accept(node.getBean(DistributedSupervisor.class)), mode);
    }

    /** The rows are those that a killed process leaves behind, after another one has stopped normally. */
    static void writeWithBeans(Path directory, Consumer<ConfigurableApplicationContext> more, String... mode)
            throws Exception {
        Files.createDirectories(directory);
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
        String url = newDatabase();
        Shop.TillChild.version = 2;
        try (ConfigurableApplicationContext node = start(url, somePort(), "node-b", mode)) {
            DistributedSupervisor supervisor = node.getBean(DistributedSupervisor.class);
            order(supervisor, "required", 1, spec(1).requiredNode("node-b"));
            supervisor.startChild(ChildSpec.of("till").name("till").passivateAfter(Duration.ofSeconds(1)));
            supervisor.call("till", 500L);
        }
        Shop.TillChild.version = 3;
        try (ConfigurableApplicationContext node = start(url, somePort(), "node-a", mode)) {
            DistributedSupervisor supervisor = node.getBean(DistributedSupervisor.class);
            supervisor.call("till", 7L, Duration.ofMinutes(1));
            order(supervisor, "running", 2, spec(2).answers(UnsupportedOperationException.class));
            order(supervisor, "preferred", 3, spec(3).preferredNode("node-a").restart(Restart.TRANSIENT));
            order(supervisor, "sleeping", 4, spec(4).passivateAfter(Duration.ofSeconds(1)));
            order(supervisor, "quarantined", 5, spec(5).intensity(1, Duration.ofHours(1)));
            order(supervisor, "terminated", 6, spec(6));
            supervisor.terminateChild("terminated");
            assertThatThrownBy(() -> supervisor.call("quarantined", "crash"));
            assertThatThrownBy(() -> supervisor.call("quarantined", "crash again"));
            more.accept(node);
            awaitStatus(supervisor, "quarantined", ChildStatus.QUARANTINED);
            awaitStatus(supervisor, "sleeping", ChildStatus.PASSIVE);
            awaitStatus(supervisor, "till", ChildStatus.PASSIVE);
            Thread.sleep(3_000); // the store and the history follow
            dump(node, directory.resolve("rows.sql"));
            writeHistory(node.getBean(HazelcastInstance.class), directory.resolve("history.hex"));
        }
    }

    static void dump(ConfigurableApplicationContext node, Path file) throws Exception {
        Files.write(
                file,
                node.getBean(JdbcTemplate.class)
                        .queryForList("SCRIPT SIMPLE NOPASSWORDS NOSETTINGS NOVERSION", String.class));
    }

    static ChildSpec spec(int number) {
        return ChildSpec.of("order").args(Shop.arguments(number));
    }

    static void order(DistributedSupervisor supervisor, String name, int number, ChildSpec spec) {
        supervisor.startChild(spec.name(name));
        supervisor.call(name, Shop.order(number), Duration.ofMinutes(1));
    }

    private static void awaitStatus(DistributedSupervisor supervisor, String name, ChildStatus status) {
        await().until(() -> supervisor.whereis(name).orElseThrow().status() == status);
    }

    private static void writeHistory(HazelcastInstance hazelcast, Path file) throws Exception {
        List<String> lines = new ArrayList<>();
        for (DistributedObject object : hazelcast.getDistributedObjects()) {
            if (object instanceof Ringbuffer<?> ring) {
                for (long i = ring.headSequence(); i <= ring.tailSequence(); i++) {
                    lines.add(HexFormat.of().formatHex((byte[]) ring.readOne(i)));
                }
            }
        }
        if (!lines.isEmpty()) {
            Files.write(file, lines);
        }
    }
}
