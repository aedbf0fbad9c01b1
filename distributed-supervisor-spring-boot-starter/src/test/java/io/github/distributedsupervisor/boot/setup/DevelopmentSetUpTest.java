package io.github.distributedsupervisor.boot.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

/** H2 gives every feature without a setting. */
@ExtendWith(OutputCaptureExtension.class)
class DevelopmentSetUpTest {

    private final String port = "distributed-supervisor.cluster.port="
            + (23_000 + 10 * ThreadLocalRandom.current().nextInt(900));

    @TempDir
    private Path folder;

    @Test
    void everyFeatureWorksInSpringBootsDatabaseInMemory(CapturedOutput output) {
        try (ConfigurableApplicationContext node = Shop.start(List.of(port))) {
            DistributedSupervisor supervisor = node.getBean(DistributedSupervisor.class);
            JdbcClient jdbc = node.getBean(JdbcClient.class);

            assertThat(Shop.counter(supervisor, "ordered").order()).isEqualTo(1);

            assertThat(jdbc.sql("select id from orders").query().singleColumn()).containsExactly(1);
            await().until(() -> Shop.counter(supervisor, "shipped").count() == 1);
            assertThat(jdbc.sql("select nodes from supervisor_group where cluster_name not like '~%'")
                            .query(String.class)
                            .single())
                    .startsWith("~rows ");
            assertThat(output)
                    .contains("This set-up guarantees", "durable messages take effect once", "waits up to 25 s")
                    .contains("H2 in memory loses all children")
                    .contains("has joined the cluster '"
                            + jdbc.sql("select cluster_name from supervisor_group where cluster_name not like '~%'")
                                    .query(String.class)
                                    .single()
                            + "'")
                    .doesNotContain("records in memory", "has no effect", "cluster.interface", "ssl.bundle");
        }
    }

    @Test
    @Tag("slow")
    void twoProcessesShareAFileThroughAStopAndAKill() throws IOException {
        try (Replica first = new Replica()) {
            assertThat(first.ask("order")).isEqualTo("1");
            try (Replica second = new Replica()) {
                assertThat(second.ask("order")).isEqualTo("2");
                assertThat(second.ask("nodes")).isEqualTo("2");

                first.stop(); // it has opened the file
                assertThat(second.ask("order")).isEqualTo("3");

                try (Replica third = new Replica()) {
                    assertThat(third.ask("order")).isEqualTo("4");

                    second.kill();
                    assertThat(third.ask("order")).isEqualTo("5");
                    await().until(() -> third.ask("shipped").equals("5"));
                    third.stop();
                }
            }
        }
        try (Replica later = new Replica()) {
            assertThat(later.ask("order")).isEqualTo("6");
        }
    }

    @Test
    @Tag("slow")
    void secondProcessWithH2InMemoryIsRefusedUntilTheFirstHasEnded() throws IOException {
        String name = "spring.application.name=" + UUID.randomUUID();
        try (Replica first = new Replica(name)) {
            assertThat(first.ask("order")).isEqualTo("1");

            assertThatThrownBy(() -> Shop.start(List.of(port, name)).close())
                    .rootCause()
                    .isInstanceOfSatisfying(InvalidSupervisorSetupException.class, refusal -> {
                        assertThat(refusal).hasMessageContaining("Another process on this machine");
                        assertThat(refusal.action()).contains("AUTO_SERVER=TRUE");
                    });
            Shop.start(List.of(port, name + "-other")).close();
            assertThat(first.ask("nodes")).isEqualTo("1");
        }
        Shop.start(List.of(port, name)).close();
        try (Replica afterAStop = new Replica(name)) {
            assertThat(afterAStop.ask("order")).isEqualTo("1");
        }
    }

    @Test
    void replicasOnACloudPlatformNeedARealDatabase() {
        assertThatThrownBy(() -> Shop.start(List.of(port, "spring.main.cloud-platform=kubernetes"))
                        .close())
                .rootCause()
                .hasMessageContainingAll("KUBERNETES", "H2 in memory");
    }

    @Test
    @Tag("slow")
    void theTestKitFollowsTheChoice() {
        try (SupervisorCluster cluster = inTheKit()) {
            assertThat(Shop.counter(cluster.supervisor(), "shipped").count()).isZero();
            cluster.supervisor()
                    .messages()
                    .to("counter", "shipped", Shop.Counter.class)
                    .ship();
            cluster.awaitMessages();

            assertThat(Shop.counter(cluster.supervisor(), "shipped").count()).isEqualTo(1);
            assertThat(callTimeoutOf(cluster)).hasSeconds(15);
        }
        try (SupervisorCluster cluster = inTheKit("distributed-supervisor.callTimeout=2s")) {
            assertThat(callTimeoutOf(cluster)).hasSeconds(2);
        }
        assertThatThrownBy(() -> inTheKit("distributed-supervisor.cluster.type=network"))
                .hasStackTraceContaining("must own it");
    }

    private static SupervisorCluster inTheKit(String... further) {
        return SupervisorCluster.builder()
                .nodes(1)
                .classes(Shop.class)
                .properties(further)
                .start();
    }

    private static Duration callTimeoutOf(SupervisorCluster cluster) {
        return cluster.node(0)
                .applicationContext()
                .getBean(SupervisorProperties.class)
                .callTimeoutOrDefault();
    }

    /** A process of the shop, by default on the file of this test. */
    private final class Replica implements AutoCloseable {
        private final Path output = folder.resolve(UUID.randomUUID() + ".log");
        private final Process process;
        private int questions;

        Replica() throws IOException {
            this("spring.datasource.url=jdbc:h2:file:" + folder.resolve("children") + ";AUTO_SERVER=TRUE");
        }

        Replica(String property) throws IOException {
            List<String> command = new ArrayList<>();
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            command.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
            command.addAll(List.of("-Djava.net.preferIPv4Stack=true", "-Dh2.bindAddress=127.0.0.1"));
            command.addAll(List.of("-cp", System.getProperty("java.class.path"), Shop.class.getName(), port));
            command.add(property);
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
        }

        String ask(String question) throws IOException {
            String line = question + " " + ++questions;
            process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
            Pattern answer = Pattern.compile(line + " = (.*);");
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> !process.isAlive()
                            || answer.matcher(Files.readString(output)).find());
            String printed = Files.readString(output);
            Matcher found = answer.matcher(printed);
            return found.find() ? found.group(1) : printed;
        }

        void stop() {
            process.toHandle().destroy();
            await().atMost(Duration.ofMinutes(2)).until(() -> !process.isAlive());
        }

        void kill() {
            if (process.isAlive()) {
                process.destroyForcibly().onExit().join();
            }
        }

        @Override
        public void close() throws IOException {
            kill();
            System.out.println(Files.readString(output));
        }
    }
}
