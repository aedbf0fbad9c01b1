package io.github.distributedsupervisor.boot.overload.memory;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.streams.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Far more sleeping entities wake than fit into 160 MB of heap. A process ends when that is used up. */
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresLargeSleepersIT {

    private static final int MEGABYTE = 1 << 20;

    private final String cluster = UUID.randomUUID().toString();
    private final List<Process> nodes = new ArrayList<>();
    private int commands;

    @TempDir
    Path folder;

    @AfterEach
    void stop() throws IOException {
        nodes.forEach(node -> node.destroyForcibly().onExit().join());
        log().lines().filter(line -> line.startsWith(Archive.DONE)).forEach(System.out::println);
    }

    @ParameterizedTest
    @CsvSource({"G1, 100, 1048576", "Serial, 30, 4000000", "G1, 1000, 100000", "Serial, 2000, 25000"})
    void allAreReadAtOnce(String collector, int count, int bytes) throws IOException {
        start(collector);
        run("fill", count, bytes);
        run("read", count, bytes);
    }

    @Test
    void theyCallEachOtherAndGetMessagesAndReminders() throws IOException {
        start("G1");
        run("fill", 100, MEGABYTE);
        run("read-through-others", 60, MEGABYTE);
        run("send", 40, 0);
        run("count-stamps", 40, 1);
        run("remind", 100, 40_000);
        awaitLog(log -> log.lines().filter(line -> line.startsWith("reminded")).count() >= 100);
    }

    @Test
    void theyAreReadFromAnotherNodeAndAfterItsDeath() throws IOException {
        start("G1");
        run("fill", 100, MEGABYTE);
        start("G1");
        run("join", 2, 0);
        run("read", 100, MEGABYTE);
        nodes.remove(0).destroyForcibly().onExit().join();
        run("join", 1, 0);
        run("read", 100, MEGABYTE);
    }

    /** On the newest node. */
    private void run(String command, int count, int value) throws IOException {
        Process node = nodes.get(nodes.size() - 1);
        node.getOutputStream().write((command + " " + count + " " + value + "\n").getBytes(UTF_8));
        node.getOutputStream().flush();
        commands++;
        awaitLog(
                log -> log.lines().filter(line -> line.startsWith(Archive.DONE)).count() == commands);
    }

    private void awaitLog(Predicate<String> done) throws IOException {
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(200))
                .until(() -> done.test(log()) || !nodes.stream().allMatch(Process::isAlive));
        assertThat(nodes).as(log()).allMatch(Process::isAlive);
    }

    private String log() throws IOException {
        return Files.readString(folder.resolve("log"));
    }

    private void start(String collector) throws IOException {
        ProcessBuilder node = Jvm.of(
                System.getProperty("java.class.path"),
                Archive.class,
                "--distributed-supervisor.cluster.name=" + cluster);
        List<String> command = node.command();
        command.set(command.indexOf("-Xmx256m"), "-Xmx160m");
        command.set(command.indexOf("-XX:+UseSerialGC"), "-XX:+Use" + collector + "GC");

        command.add("--distributed-supervisor.cluster.interface=127.0.0.1");
        command.add("--distributed-supervisor.call-timeout=2m");
        Clusters.postgresql().forEach(each -> command.add("--" + each));
        nodes.add(node.redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
                .start());
    }
}
