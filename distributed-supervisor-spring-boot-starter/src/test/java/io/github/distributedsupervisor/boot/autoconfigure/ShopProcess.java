package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.costs.ShopNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A {@link ShopNode} in a process of its own. */
final class ShopProcess {

    private final Process process;
    private final BlockingQueue<String> results = new LinkedBlockingQueue<>();

    ShopProcess(TestDatabase database, int number, String profile) throws IOException {
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx384m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ShopNode.class.getName(),
                        "--spring.main.web-application-type=none",
                        "--spring.profiles.active=" + profile,
                        "--logging.level.root=warn",
                        "--logging.file.name=target/shop-node-" + number + ".log",
                        "--spring.datasource.url=" + database.url(),
                        "--spring.datasource.username=shop",
                        "--distributed-supervisor.call-timeout=10s",
                        "--distributed-supervisor.store.initialize-schema=always",
                        "--distributed-supervisor.cluster.name=shop",
                        "--distributed-supervisor.cluster.port=" + Shell.freePort())
                .redirectErrorStream(true)
                .start();
        Thread reader = new Thread(() -> process.inputReader()
                .lines()
                .filter(line -> line.startsWith(ShopNode.RESULT))
                .forEach(line -> results.add(line.substring(ShopNode.RESULT.length()))));
        reader.setDaemon(true);
        reader.start();
    }

    String ask(String command) {
        try {
            process.getOutputStream().write((command + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
            String result = results.poll(3, TimeUnit.MINUTES);
            assertThat(result).as(command).isNotNull().doesNotStartWith("FAILED");
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Ends it as a deployment does. */
    void stop() {
        process.toHandle().destroy();
        process.onExit().join();
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }
}
