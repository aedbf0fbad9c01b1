package io.github.distributedsupervisor.boot.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.boot.topics.Sites.Charger;
import io.github.distributedsupervisor.boot.topics.Sites.Limit;
import io.github.distributedsupervisor.operations.TopicStatistics;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.annotation.DirtiesContext;

/** The contract on a real node with a database and a web server. */
@DirtiesContext
@SpringBootTest(
        classes = Sites.class,
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {
            "server.address=127.0.0.1",
            "distributed-supervisor.tenant-key=none",
            "distributed-supervisor.propagate-except=all",
            "management.endpoints.web.exposure.include=supervisor"
        })
class TopicsOnANodeTest extends TopicContract {

    private final HttpClient client = HttpClient.newHttpClient();

    @LocalServerPort
    private int port;

    private Stream<String> get(String path) throws Exception {
        return client.send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofLines())
                .body();
    }

    @Test
    void workerFollowsItsSite() {
        Charger charger = supervisor.entity(Charger.class, site);
        assertThat(charger.amperes()).isEqualTo(32);

        limits.change(site, new Limit(16));

        await().until(() -> charger.amperes() == 16);
    }

    @Test
    @Timeout(60)
    void browserGetsTheStateAndItsChangesAndConnectsAgainAfterAGap() throws Exception {
        Stream<String> withState = get("/sites/" + site + "/limits");
        Stream<String> changes = get("/sites/" + site + "/changes");

        limits.change(site, new Limit(16));
        supervisor.topic("limits/" + site, String.class).publish("of another type");

        assertThat(withState.map(line -> line.replace(" ", "")))
                .containsSubsequence("data:{\"amperes\":32}", "data:{\"amperes\":16}", ":reconnect");
        assertThat(changes.map(line -> line.replace(" ", "")))
                .containsSubsequence("data:{\"amperes\":16}", ":reconnect")
                .doesNotContain("data:{\"amperes\":32}");
    }

    @Test
    void metersAndEndpointCount(@Autowired MeterRegistry meters) throws Exception {
        assertHeard();
        TopicStatistics numbers = supervisor.operations().localTopics();

        assertThat(numbers.published()).isPositive();
        assertThat(meters.get("distributed.supervisor.topics.published")
                        .functionCounter()
                        .count())
                .isEqualTo((double) numbers.published());
        assertThat(meters.get("distributed.supervisor.topics.subscribers")
                        .gauge()
                        .value())
                .isEqualTo((double) numbers.subscribers());
        assertThat(get("/actuator/supervisor/topics/counts"))
                .singleElement()
                .asString()
                .contains(supervisor.nodes().get(0).id(), "\"published\":" + numbers.published());
    }
}
