package io.github.distributedsupervisor.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.sample.board.WallView;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.web.client.RestClient;

@SpringBootTest(
        webEnvironment = WebEnvironment.RANDOM_PORT,
        properties = "distributed-supervisor.node-name=node-of-the-test")
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class TickerWallApplicationTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final HttpClient http = HttpClient.newHttpClient();

    @LocalServerPort
    private int port;

    @DynamicPropertySource
    static void ownCluster(DynamicPropertyRegistry registry) {
        String name = "wall-" + UUID.randomUUID();
        registry.add("distributed-supervisor.cluster.name", () -> name);
        registry.add("spring.datasource.url", () -> "jdbc:h2:mem:" + name);
    }

    /** The output of the first test includes the start of the application. */
    @AfterEach
    void hasNoWarningAboutItsEntities(CapturedOutput output) {
        assertThat(output).doesNotContainPattern("WARN.* of the entity ");
    }

    @BeforeEach
    void allFeedsTick() {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(board().running()).isEqualTo(24));
    }

    @Test
    void showsTwentyFourFeedsWithoutDuplicates() {
        WallView board = board();

        assertThat(board.node()).isEqualTo("node-of-the-test");
        assertThat(board.nodes()).singleElement().satisfies(node -> {
            assertThat(node.port()).isEqualTo(port);
            assertThat(node.children()).isEqualTo(24);
            assertThat(node.local()).isTrue();
        });
        assertThat(board.tiles()).hasSize(24).allSatisfy(tile -> {
            assertThat(tile.node()).isEqualTo("node-of-the-test");
            assertThat(tile.price()).isPositive();
            assertThat(tile.prices()).isNotEmpty();
        });
        assertThat(board.duplicates()).isZero();
    }

    @Test
    void servesThePage() throws Exception {
        assertThat(get("/").body()).contains("Ticker Wall").contains("ticker-wall.js");
        assertThat(get("/ticker-wall.js").statusCode()).isEqualTo(200);
    }

    @Test
    void servesTheConsole() throws Exception {
        assertThat(get("/supervisor/").body()).contains("console.js");
        assertThat(get("/supervisor/data/about").body()).contains("ticker-wall").contains("\"actions\":true");
        assertThat(get("/supervisor/data/topics").body()).contains("\"subscribers\":1");
    }

    @Test
    void streamsTheWallAgainAndAgain() throws Exception {
        HttpRequest request = request("/events").timeout(PATIENCE).build();
        try (BufferedReader events = new BufferedReader(new InputStreamReader(
                http.send(request, BodyHandlers.ofInputStream()).body(), StandardCharsets.UTF_8))) {
            assertThat(nextEvent(events)).contains("EURUSD");
            assertThat(nextEvent(events)).contains("EURUSD");
        }
    }

    @Test
    void theSupervisorEndpointKnowsTheChildren() throws Exception {
        assertThat(get("/actuator/supervisor/EURUSD").body()).contains("EURUSD").contains("ticker");
        assertThat(get("/actuator/supervisor/TULIPS").statusCode()).isEqualTo(404);
    }

    @Test
    void crashedFeedContinuesAsNewIncarnation() throws Exception {
        long before = incarnation("WHEAT");

        assertThat(post("/api/children/WHEAT/crash", true)).isEqualTo(202);

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(incarnation("WHEAT")).isGreaterThan(before));
        assertThat(board().duplicates()).isZero();
    }

    @Test
    void refusesCommandsFromOutsideThePage() throws Exception {
        assertThat(post("/api/children/EURUSD/crash", false)).isEqualTo(400);
    }

    @Test
    void unknownChildOrNodeIsNotFound() throws Exception {
        assertThat(post("/api/children/TULIPS/crash", true)).isEqualTo(404);
        assertThat(post("/api/nodes/nobody/kill", true)).isEqualTo(404);
    }

    private WallView board() {
        return Objects.requireNonNull(RestClient.create("http://localhost:" + port)
                .get()
                .uri("/api/board")
                .retrieve()
                .body(WallView.class));
    }

    private long incarnation(String name) {
        return board().tiles().stream()
                .filter(tile -> tile.name().equals(name))
                .findFirst()
                .orElseThrow()
                .incarnation();
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return http.send(request(path).build(), BodyHandlers.ofString());
    }

    private int post(String path, boolean fromThePage) throws IOException, InterruptedException {
        HttpRequest.Builder request = request(path).POST(HttpRequest.BodyPublishers.noBody());
        if (fromThePage) {
            request.header("X-Ticker-Wall", "1");
        }
        return http.send(request.build(), BodyHandlers.ofString()).statusCode();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://localhost:" + port + path));
    }

    private static String nextEvent(BufferedReader events) throws IOException {
        for (String line = events.readLine(); line != null; line = events.readLine()) {
            if (line.startsWith("data:")) {
                return line;
            }
        }
        throw new IOException("the stream ended");
    }
}
