package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.jayway.jsonpath.JsonPath;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What operators see of the children that only the database has. */
class RecordsInDatabaseTest {

    private final TestDatabase database = TestDatabase.inMemory();

    @Test
    void endpointAndMetersShowChildrenThatOnlyTheTableHas() throws IOException {
        try (Replica node = new Replica(
                database,
                "spring.main.web-application-type=servlet",
                "distributed-supervisor.sweep-interval=200ms",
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
