package io.github.distributedsupervisor.boot.deployed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.TimeLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Deploys versions of an application, as real processes in the database mode. Run by {@code .ci/full deployments}. */
@EnabledIfSystemProperty(named = "deployments", matches = "[0-9]+")
class DeploymentIT {

    private static final String DIFFERENCES = "/actuator/supervisor/declarations/differences";
    private static final String HASTY = "distributed-supervisor.children[1].";

    /** Spring would wait for the stream for longer than any test does. */
    private static final String PATIENT = "spring.lifecycle.timeout-per-shutdown-phase=10m";

    private final String cluster = UUID.randomUUID().toString();
    private final int port = 26_000 + 50 * ThreadLocalRandom.current().nextInt(40);
    private final List<ChatProcess> all = new ArrayList<>();

    @AfterEach
    void killAll() {
        all.forEach(ChatProcess::kill);
    }

    private ChatProcess start(Map<String, String> topics, String... more) throws IOException {
        List<String> properties = new ArrayList<>(List.of(
                "server.port=0",
                "server.address=127.0.0.1",
                "logging.level.com.hazelcast=error",
                "management.endpoints.web.exposure.include=supervisor",
                "management.endpoint.supervisor.access=unrestricted",
                "spring.datasource.url=" + System.getProperty("postgresql.url"),
                "spring.datasource.username=postgres",
                "distributed-supervisor.console.enabled=true",
                "distributed-supervisor.cluster.name=" + cluster,
                "distributed-supervisor.cluster.port=" + (port + all.size())));
        int index = 0;
        for (var room : topics.entrySet()) {
            String child = "distributed-supervisor.children[" + index++ + "].";
            properties.addAll(
                    List.of(child + "name=" + room.getKey(), child + "type=room", child + "args=" + room.getValue()));
        }
        properties.addAll(List.of(more));
        ChatProcess process =
                new ChatProcess(Path.of("target", "deployments", cluster + "-" + all.size() + ".log"), properties);
        all.add(process);
        process.awaitStart();
        return process;
    }

    private static void awaitAnswer(ChatProcess process, String path, String part) {
        await().pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> assertThat(process.get(path)).contains(part));
    }

    private List<Long> runs(String job) {
        return all.stream()
                .flatMap(process -> process.facts(job).stream())
                .map(Long::valueOf)
                .sorted()
                .toList();
    }

    @Test
    void openStreamKeepsNeitherChildrenNorJobsAndTheLastNodeSavesFirst() throws Exception {
        ChatProcess first = start(Map.of(), PATIENT);
        ChatProcess second = start(Map.of(), PATIENT);
        first.get("/call/room:1/add");
        first.fetch("room:1");
        first.fetch("jobs.tick");
        List<String> stream = first.openStream("room:1");
        int runs = second.facts("jobs.tick").size();

        first.terminate();

        await().until(() -> second.facts("jobs.tick").size() > runs + 3);
        assertThat(second.get("/call/room:1/add")).isEqualTo("any 2");
        await().until(() -> stream.contains("data: any 2"));
        first.kill();

        List<String> last = second.openStream("room:1");
        second.terminate();
        int events = last.size();
        await().until(() -> last.size() > events + 50);
        second.kill();
        assertThat(start(Map.of()).get("/call/room:1/get")).isEqualTo("any 2");
    }

    @Test
    void slowMethodUsesTheDrainTimeout() throws Exception {
        ChatProcess first = start(
                Map.of("talk", "one"),
                "distributed-supervisor.drain-timeout=90s",
                HASTY + "name=hasty",
                HASTY + "type=room",
                HASTY + "args=one",
                HASTY + "shutdown-timeout=5s");
        ChatProcess second = start(Map.of("talk", "one"));
        first.fetch("talk");
        first.fetch("hasty");
        first.get("/call/talk/add");
        CompletableFuture<String> slow = second.getLater("/call/talk/wait-25");
        CompletableFuture<String> hasty = second.getLater("/call/hasty/wait-25");
        await().until(() -> first.facts("WAITS").size() == 2);

        first.stop();

        assertThat(second.get("/call/talk/get")).isEqualTo("one 2");
        assertThat(slow.join()).isEqualTo("one 2");
        assertThat(hasty.join()).contains("500");
        assertThat(first.output()).contains("child 'hasty' loses", "shutdown-timeout");
    }

    @Test
    void secondVersionAppliesInARollingUpdateAndAThirdAfterAFullStop() throws Exception {
        ChatProcess first = start(Map.of("news", "one", "mails", "one"), PATIENT);
        for (String room : List.of("news", "mails", "room:1")) {
            awaitAnswer(first, "/call/" + room + "/add", " 1");
        }
        ChatProcess second = start(Map.of("news", "two"), "idle=1s", "job=jobs.renamed");
        int runs = runs("jobs.tick").size();
        await().until(() -> runs("jobs.tick").size() > runs + 4);
        assertThat(second.get("/call/news/get")).isEqualTo("one 1");

        first.openStream("news");
        first.terminate();

        awaitAnswer(second, "/call/news/get", "two 1");
        awaitAnswer(second, "/actuator/supervisor/mails", "WAITING");
        awaitAnswer(second, "/actuator/supervisor/room:1", "PASSIVE");
        awaitAnswer(second, DIFFERENCES, "fixed name");
        await().until(() -> !runs("jobs.renamed").isEmpty());
        assertThat(runs("jobs.renamed").get(0)).isGreaterThan(Collections.max(runs("jobs.tick")));
        first.kill();
        second.stop();

        ChatProcess third = start(Map.of("mails", "three"));
        awaitAnswer(third, "/call/mails/get", "three 1");
        awaitAnswer(third, DIFFERENCES, "news");
        await().until(() -> !third.facts("jobs.tick").isEmpty());
        assertThat(third.facts("START")).containsExactly("mails three");
    }

    @Test
    void nodesThatDisagreeReportWhatDiffersAndTheEndpointUpdatesIt() throws Exception {
        ChatProcess first = start(Map.of("news", "one", "mails", "one"));
        awaitAnswer(first, "/call/news/add", "one 1");
        ChatProcess second = start(Map.of("news", "two"));

        awaitAnswer(second, DIFFERENCES, "other args");
        awaitAnswer(second, "/supervisor/data/differences", "news");
        assertThat(second.get("/call/news/get")).isEqualTo("one 1");

        assertThat(second.post("/actuator/supervisor/news", "{\"action\":\"update\"}"))
                .isEqualTo(200);
        assertThat(second.post("/actuator/supervisor/mails", "{\"action\":\"update\"}"))
                .isEqualTo(409);
        awaitAnswer(second, "/call/news/get", "two 1");
    }

    /** Each old process has a slow method and the job, and is killed while its stream is still open. */
    @Test
    void rollingUpdatesLoseNoStateAndHardlyPauseAJob() throws Exception {
        Deque<ChatProcess> replicas = new ArrayDeque<>();
        for (int i = 0; i < 2; i++) {
            replicas.add(start(Map.of("news", "v0")));
        }
        int replaced = 0;
        for (int version = 1; version <= Integer.getInteger("deployments"); version++) {
            for (int i = 0; i < 2; i++) {
                replicas.add(start(Map.of("news", "v" + version)));
                replace(replicas.remove(), replicas.getLast(), ++replaced);
            }
            awaitAnswer(replicas.getLast(), "/call/news/get", "v" + version + " " + replaced);
        }
        addToRooms(replicas.getLast(), replaced + 1);

        List<Long> runs = new ArrayList<>(runs("jobs.tick"));
        runs.add(System.currentTimeMillis());
        long pause = IntStream.range(1, runs.size())
                .mapToLong(i -> runs.get(i) - runs.get(i - 1))
                .max()
                .orElseThrow();
        TimeLimits.check(
                "longest time between two runs, " + replaced + " processes replaced",
                Duration.ofMillis(pause),
                Duration.ofSeconds(5));
    }

    private static void addToRooms(ChatProcess process, int expected) {
        Stream.concat(Stream.of("news"), IntStream.range(0, 20).mapToObj(i -> "room:" + i))
                .forEach(room -> assertThat(process.get("/call/" + room + "/add"))
                        .as(room)
                        .endsWith(" " + expected));
    }

    private static void replace(ChatProcess old, ChatProcess fresh, int number) {
        addToRooms(old, number);
        old.get("/call/room:slow/get");
        old.fetch("room:slow");
        old.fetch("jobs.tick");
        List<String> stream = old.openStream("room:slow");
        CompletableFuture<String> slow = fresh.getLater("/call/room:slow/wait-8");
        await().until(() -> !old.facts("WAITS").isEmpty());

        old.terminate();

        assertThat(slow.join()).isEqualTo("any " + number);
        await().during(Duration.ofSeconds(3)).until(() -> stream.contains("data: any " + number));
        old.kill();
    }
}
