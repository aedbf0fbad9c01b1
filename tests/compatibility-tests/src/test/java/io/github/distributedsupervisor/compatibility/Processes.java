package io.github.distributedsupervisor.compatibility;

import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Starts the applications of one test as a cluster of their own, and ends them after the test. */
final class Processes implements AfterEachCallback {

    /** What only the tests with JPA need. Spring Boot would configure a database with it. */
    private static final String OF_DATABASES =
            "spring-boot-(data|hibernate|jdbc|jpa|persistence|sql|test|transaction)-.*|spring-(aspects|data|jdbc|orm|test|tx)-.*"
                    + "|(aspectjweaver|distributed-supervisor-test|h2|hibernate|HikariCP|jakarta.persistence|postgresql)-.*";

    private final String cluster = UUID.randomUUID().toString();
    private final int port = 21_000 + 10 * ThreadLocalRandom.current().nextInt(150);
    private final List<Process> started = new ArrayList<>();

    /** Returns the class path of this test without the files whose names match. */
    static List<String> classPathWithout(String files) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !entry.isEmpty()
                        && !Path.of(entry).getFileName().toString().matches(files + "|" + OF_DATABASES))
                .toList();
    }

    /** Starts an application, and returns its output as soon as it contains the text or the process has ended. */
    String start(List<String> classPath, String mainClass, String text, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-Dhazelcast.phone.home.enabled=false",
                "-cp",
                String.join(File.pathSeparator, classPath),
                mainClass,
                "--spring.main.web-application-type=none",
                "--distributed-supervisor.cluster.name=" + cluster,
                "--distributed-supervisor.cluster.port=" + port));
        command.addAll(List.of(arguments));
        Path log = Files.createTempFile(Path.of("target"), "application-", ".log");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        started.add(process);
        await().atMost(Duration.ofMinutes(2))
                .until(() -> !process.isAlive() || Files.readString(log).contains(text));
        return Files.readString(log);
    }

    @Override
    public void afterEach(ExtensionContext test) throws InterruptedException {
        for (Process process : started) {
            process.destroyForcibly().waitFor();
        }
    }
}
