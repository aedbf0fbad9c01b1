package com.example.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A process of the application. It keeps its port when it starts again. */
final class Replica implements AutoCloseable {

    final GatewayClient client = new GatewayClient(freePort());
    private final Path log = Path.of("target", "node-" + client.port() + ".log");
    private final String database;
    private Process process;

    /** Whether the load balancer sends chargers here. */
    volatile boolean serves;

    Replica(String database) throws IOException {
        this.database = database;
    }

    private static int freePort() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        }
    }

    void start() throws IOException {
        process = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-Xmx384m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        GatewayApplication.class.getName(),
                        "--server.port=" + client.port(),
                        "--distributed-supervisor.cluster.port=" + freePort(),
                        "--distributed-supervisor.cluster.interface=127.0.0.1",
                        "--spring.datasource.username=postgres",
                        "--spring.datasource.url=" + database)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        await().pollInterval(Duration.ofMillis(200))
                .until(() -> client.send("GET", "/actuator/health/readiness").contains("UP"));
        serves = true;
    }

    void stop() throws IOException {
        serves = false;
        process.destroy();
        await().until(() -> !process.isAlive());
        assertThat(Files.readString(log)).doesNotContain("Graceful shutdown aborted");
    }

    void kill() {
        serves = false;
        if (process != null && process.isAlive()) { // onExit() would wait for another process that has got its pid
            process.destroyForcibly().onExit().join();
        }
    }

    @Override
    public void close() {
        kill();
    }
}
