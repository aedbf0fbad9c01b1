package io.github.distributedsupervisor.sample.browser;

import io.github.distributedsupervisor.shop.BackOffice;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts the nodes of one cluster of {@link BackOffice}, on PostgreSQL. */
final class Shops {

    final String cluster = UUID.randomUUID().toString();
    final int clusterPort = 29_000 + 10 * ThreadLocalRandom.current().nextInt(90);

    static int portOf(ConfigurableApplicationContext node) {
        return ((WebServerApplicationContext) node).getWebServer().getPort();
    }

    static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    ConfigurableApplicationContext inThisProcess(String name, String... settings) {
        return SpringApplication.run(
                BackOffice.class,
                Stream.concat(arguments(name, 0, "unrestricted"), Stream.of(settings))
                        .toArray(String[]::new));
    }

    Process asProcess(String name, int port, String access) throws IOException {
        List<String> java = List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                BackOffice.class.getName());
        return new ProcessBuilder(Stream.concat(java.stream(), arguments(name, port, access))
                        .toList())
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target", name + ".log").toFile())
                .start();
    }

    private Stream<String> arguments(String name, int port, String access) {
        return Stream.of(
                "--spring.config.name=shop",
                "--spring.datasource.url=" + System.getProperty("postgresql.url"),
                "--spring.datasource.username=postgres",
                "--server.address=127.0.0.1",
                "--server.port=" + port,
                "--logging.level.root=warn",
                "--management.endpoint.supervisor.access=" + access,
                "--distributed-supervisor.node-name=" + name,
                "--distributed-supervisor.cluster.name=" + cluster,
                "--distributed-supervisor.cluster.interface=127.0.0.1",
                "--distributed-supervisor.cluster.port=" + clusterPort,
                "--distributed-supervisor.call-timeout=60s",
                "--distributed-supervisor.console.enabled=true");
    }
}
