package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.jayway.jsonpath.JsonPath;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** What operators see of {@code cluster.records=database}. */
@ExtendWith(OutputCaptureExtension.class)
class RecordsInDatabaseTest {

    private static final String ROWS = "distributed-supervisor.cluster.records=database";
    private static final String MEMORY = "distributed-supervisor.cluster.records=memory";

    private final TestDatabase database = TestDatabase.inMemory();

    @Test
    @Tag("slow")
    void nodesThatDisagreeSaySoAndSwitchWhenTheyAgree(CapturedOutput output) {
        try (Replica old = new Replica(database, MEMORY);
                Replica updated = new Replica(database, ROWS)) {
            updated.awaitActiveAmong(2);
            old.startSleepyCounter(0);
            old.add(0, 7);
            await().untilAsserted(() -> assertThat(output)
                    .contains("cluster.records=database, and the nodes ["
                            + old.role().address() + "] have not"));

            old.context.close();
            updated.awaitEvicted(0);
            assertThat(updated.add(0, 0)).isEqualTo(7);
            assertThatThrownBy(() -> new Replica(database, MEMORY).close())
                    .hasStackTraceContaining("does not have that setting");
        }
    }

    @Test
    void endpointAndMetersShowChildrenThatOnlyTheTableHas() throws IOException {
        try (Replica node = new Replica(
                database,
                ROWS,
                "spring.main.web-application-type=servlet",
                "server.port=0",
                "server.address=127.0.0.1",
                "management.endpoints.web.exposure.include=supervisor")) {
            node.startCounter(0);
            IntStream.of(1, 2).forEach(node::startSleepyCounter);
            IntStream.of(1, 2).forEach(node::awaitEvicted);

            await().ignoreExceptions().untilAsserted(() -> {
                assertThat(read(node, "", "$.children")).isEqualTo(Map.of("total", 3, "running", 1));
                assertThat(node.context
                                .getBean(MeterRegistry.class)
                                .get("distributed.supervisor.children")
                                .tag("state", "passive")
                                .gauge()
                                .value())
                        .isEqualTo(2);
            });
            assertThat(read(node, "?prefix=counter", "$.items[*].status"))
                    .isEqualTo(List.of("RUNNING", "PASSIVE", "PASSIVE"));
            assertThat(read(node, "?status=PASSIVE", "$.items[*].name")).isEqualTo(List.of("counter-1", "counter-2"));
            assertThat(read(node, "/counter-1", "$..status")).isEqualTo(List.of("PASSIVE"));
            assertThat(node.supervisor.localChildren())
                    .as("looking wakes nobody")
                    .containsOnlyKeys("counter-0");
        }
    }

    private static Object read(Replica node, String path, String field) throws IOException {
        String port = node.context.getEnvironment().getProperty("local.server.port");
        try (InputStream body = URI.create("http://127.0.0.1:" + port + "/actuator/supervisor" + path)
                .toURL()
                .openStream()) {
            return JsonPath.read(body, field);
        }
    }
}
