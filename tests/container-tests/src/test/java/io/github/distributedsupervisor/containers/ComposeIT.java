package io.github.distributedsupervisor.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Runs the Compose file of the sample application, with the faults that its comment suggests. */
class ComposeIT {

    private static final int CHILDREN = 24;
    private static final int FIRST = 8080;
    private static final int SECOND = 8081;

    @BeforeAll
    static void needsDocker() {
        Docker.assumeAvailable();
    }

    @AfterEach
    void remove() throws Exception {
        try {
            Path logs = Files.createDirectories(Path.of("target", "container-logs"));
            Files.writeString(logs.resolve("compose.log"), compose("logs"));
        } finally {
            compose("down", "--volumes", "--rmi=local", "--timeout=0");
        }
    }

    @Test
    void feedsRunOnceThroughAKillAndAnOutageAndKeepTheirStateThroughAFullStop() throws Exception {
        compose("up", "--build", "--detach");
        awaitOnce(FIRST, SECOND);

        compose("kill", "node-1");
        awaitOnce(SECOND);
        compose("start", "node-1");
        awaitOnce(FIRST, SECOND);

        compose("stop", "database");
        Board atTheOutage = board(FIRST);
        patiently().during(Duration.ofSeconds(15)).until(() -> board(FIRST).running() == CHILDREN);
        assertTickedSince(atTheOutage, awaitOnce(FIRST, SECOND));
        compose("up", "--wait", "database");

        Board beforeTheStop = awaitOnce(FIRST, SECOND);
        compose("stop");
        compose("start");
        // at once, before a feed that began at zero could catch up
        assertTickedSince(beforeTheStop, patiently().until(() -> board(FIRST), board -> board.running() == CHILDREN));
        System.out.println(
                "CONTAINERS Compose: shares=" + awaitOnce(FIRST, SECOND).shares());
    }

    private static void assertTickedSince(Board before, Board after) {
        assertThat(after.ticks())
                .hasSize(CHILDREN)
                .allSatisfy((feed, ticks) ->
                        assertThat(ticks).as(feed).isGreaterThan(before.ticks().get(feed)));
    }

    /** Waits until the nodes with these ports have shared all children for three seconds. */
    private static Board awaitOnce(int... ports) {
        List<String> names =
                IntStream.of(ports).mapToObj(port -> "node-" + port).toList();
        for (int port : ports) {
            Board settled = patiently()
                    .during(Duration.ofSeconds(3))
                    .until(
                            () -> board(port),
                            board -> board.shows(CHILDREN, names)
                                    && !board.shares().containsValue(0));
            assertThat(settled.duplicates()).isZero();
        }
        return board(ports[0]);
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofMinutes(2)).ignoreExceptions();
    }

    private static Board board(int port) {
        return Board.at("127.0.0.1", port);
    }

    /** The project has its own name, so that the test removes no containers that somebody started by hand. */
    private static String compose(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder("docker", "compose", "--project-name=ticker-wall-test")
                .directory(Path.of(System.getProperty("sample-app.directory")).toFile())
                .redirectErrorStream(true);
        command.command().addAll(List.of(arguments));
        command.environment().put("BASE_IMAGE", System.getProperty("containers.base-image"));
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s%n%s", command.command(), output).isZero();
        return output;
    }
}
