package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * The guide's production settings, unchanged, against an empty PostgreSQL behind PgBouncer. Two processes go through
 * a table lock, a rolling update and a kill, and lose no answered call of a durable child.
 */
@EnabledIfSystemProperty(named = "postgresql.programs", matches = "true")
class ProductionExampleIT {

    private static final int COUNTERS = 12;

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<Process> processes = new ArrayList<>();

    /** The ports of the replicas that get requests. */
    private volatile List<Integer> service = List.of();

    @TempDir
    private Path folder;

    static class Routes {
        @Bean
        RouterFunction<ServerResponse> counting(DistributedSupervisor supervisor) {
            return RouterFunctions.route()
                    .GET(
                            "/count/{name}",
                            request -> ServerResponse.ok()
                                    .body(supervisor
                                            .getOrStart(request.pathVariable("name"), ChildSpec.of("counter"))
                                            .call(1)
                                            .toString()))
                    .build();
        }
    }

    public static void main(String[] arguments) {
        new SpringApplicationBuilder(Replica.Application.class, Routes.class).run(arguments);
    }

    @AfterEach
    void killAll() {
        processes.stream()
                .filter(Process::isAlive)
                .forEach(each -> each.destroyForcibly().onExit().join());
    }

    @Test
    void losesNoAnsweredCall() throws Exception {
        Files.writeString(
                folder.resolve("application.yaml"),
                Stream.of(Files.readString(Path.of("../docs/guide/production.md"))
                                .split("```(yaml)?", -1))
                        .filter(block -> block.contains("jdbc:postgresql"))
                        .findFirst()
                        .orElseThrow());
        try (PostgresServers servers = new PostgresServers()) {
            TestDatabase direct = servers.create("shop");
            TestDatabase pooled = servers.pooled("shop", 20);
            service = List.of(launch(pooled), launch(pooled));
            try (Increments calls = new Increments(COUNTERS, counter -> {
                List<Integer> ports = service;
                return Integer.parseInt(get(ports.get(counter % ports.size()), "/count/" + counter));
            })) {
                calls.awaitAnswers();
                direct.sql().execute("BEGIN; LOCK supervised_child IN SHARE MODE; SELECT pg_sleep(15); COMMIT");
                calls.awaitAnswers();
                for (int old = 0; old < 2; old++) {
                    service = List.of(service.get(1), launch(pooled));
                    processes.get(old).destroy();
                    assertThat(processes.get(old).waitFor(1, TimeUnit.MINUTES)).isTrue();
                    calls.awaitAnswers();
                }
                processes.get(2).destroyForcibly().waitFor();
                service = List.of(service.get(1));
                calls.awaitAnswers();
            }
        }
    }

    /** Only the addresses differ from the page. Returns the HTTP port when the replica is ready. */
    private int launch(TestDatabase database) throws IOException {
        int port = Shell.freePort();
        processes.add(new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ProductionExampleIT.class.getName(),
                        "--spring.datasource.url=" + database.url(),
                        "--DATABASE_PASSWORD=unused",
                        "--server.address=127.0.0.1",
                        "--server.port=" + port,
                        "--distributed-supervisor.cluster.interface=127.0.0.1",
                        "--distributed-supervisor.cluster.port=" + Shell.freePort())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target", "production-example-" + processes.size() + ".log")
                        .toFile())
                .start());
        await().atMost(Duration.ofMinutes(3))
                .ignoreExceptions()
                .until(() -> get(port, "/actuator/health/readiness").contains("UP"));
        return port;
    }

    private String get(int port, String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Duration.ofSeconds(30))
                .build();
        HttpResponse<String> response = http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .exceptionally(failure -> null)
                .join();
        if (response == null || response.statusCode() != 200) {
            throw new UncheckedIOException(new IOException("no answer for " + path));
        }
        return response.body();
    }
}
