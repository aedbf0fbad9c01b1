package io.github.distributedsupervisor.boot.existing;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.autoconfigure.Relay;
import io.github.distributedsupervisor.operations.HistoryEvent;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.operations.NodeRole;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** The container of the database stops before the context of a test does. */
@ExtendWith(OutputCaptureExtension.class)
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresStopIT {

    private final List<String> cluster = Office.newCluster(Clusters.postgresql());

    /** Returns what the nodes have logged while they stopped. */
    private String stopWithoutDatabase(
            int count, Duration limit, CapturedOutput output, Consumer<DistributedSupervisor> lastWork)
            throws IOException {
        List<ConfigurableApplicationContext> nodes = new ArrayList<>();
        try (Relay relay = new Relay(System.getProperty("postgresql.url"))) {
            for (int i = 0; i < count; i++) {
                nodes.add(Office.start(
                        cluster,
                        "spring.datasource.url=" + relay.url(),
                        "distributed-supervisor.drain-timeout=2m",
                        "logging.level.root=warn"));
            }
            DistributedSupervisor supervisor = nodes.get(0).getBean(DistributedSupervisor.class);
            await().until(() -> supervisor.whereis("desk").isPresent());
            supervisor.terminateChild("desk");
            IntStream.range(0, 10)
                    .forEach(i -> supervisor.entity(Shop.Order.class, "" + i).append("a"));
            nodes.get(0).publishEvent(new Shop.Paid("1"));
            await().until(() -> supervisor.operations().messages().backlog().equals(MessageBacklog.NONE));
            await().until(() -> supervisor.children().keySet().stream()
                    .flatMap(name -> supervisor.operations().history(name).stream())
                    .anyMatch(event -> event.kind() == HistoryEvent.Kind.RAN));
            lastWork.accept(supervisor);
        }
        int logged = output.getAll().length();
        for (ConfigurableApplicationContext node : nodes) {
            long began = System.nanoTime();
            node.close();
            Duration took = Duration.ofNanos(System.nanoTime() - began);
            TimeLimits.check("a stop without the database", took, limit);
            assertThat(took).as("half of the drain timeout").isLessThan(Duration.ofMinutes(1));
        }
        return output.getAll().substring(logged);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void nodesStopQuietlyWhenAllWasCommitted(int nodes, CapturedOutput output) throws IOException {
        assertThat(stopWithoutDatabase(nodes, Duration.ofSeconds(6), output, supervisor -> {}))
                .doesNotContain("ERROR", "did not leave", "Not all children", "another node");

        try (var next = Office.start(cluster)) {
            DistributedSupervisor supervisor = next.getBean(DistributedSupervisor.class);
            await().until(
                            () -> { // the database still lists the nodes that have stopped
                                supervisor.operations().acceptLostNodes();
                                return supervisor
                                                .operations()
                                                .role()
                                                .orElseThrow()
                                                .kind()
                                        == NodeRole.Kind.ACTIVE;
                            });
            IntStream.range(0, 10)
                    .forEach(i -> assertThat(
                                    supervisor.entity(Shop.Order.class, "" + i).append("b"))
                            .isEqualTo("ab"));
        }
    }

    @Test
    void aStateThatWasNotSavedIsStillReported(CapturedOutput output) throws IOException {
        assertThat(stopWithoutDatabase(
                        1,
                        Duration.ofSeconds(12),
                        output,
                        supervisor -> supervisor
                                .startChild(Office.DeskChild.class)
                                .as(Office.Desk.class)
                                .visit()))
                .contains("does not have the last changes of 1 children");
    }
}
