package io.github.distributedsupervisor.boot.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Three processes with a quorum and PostgreSQL are killed under calls to durable children. Run by {@code .ci/postgresql}. */
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresDurableIT {

    private static final int ROUNDS = Integer.getInteger("faults.rounds", 8);
    private static final long SEED = Long.getLong("faults.seed", System.nanoTime());
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final String cluster = UUID.randomUUID().toString();
    private final int port = 24_000 + 10 * ThreadLocalRandom.current().nextInt(200);
    private final Process[] nodes = new Process[3];
    private final Map<String, ConcurrentSkipListSet<Long>> answers = new ConcurrentHashMap<>();
    private final Queue<String> answeredTwice = new ConcurrentLinkedQueue<>();
    private final Map<Process, AtomicInteger> answersOfNodes = new ConcurrentHashMap<>();
    private final AtomicInteger failed = new AtomicInteger();
    private final CountDownLatch compared = new CountDownLatch(1);

    @AfterEach
    void killAll() {
        kill(nodes);
    }

    @Test
    void noAnsweredIncrementIsLost() throws Exception {
        Random random = new Random(SEED);
        launchAll("-XX:TieredStopAtLevel=1", "start\nload\n");
        for (int round = 1; round <= ROUNDS; round++) {
            awaitAnswers();
            Thread.sleep(random.nextInt(1_000));
            if (round % 3 == 0) {
                killAll();
                launchAll("-XX:TieredStopAtLevel=1", "load\n");
            } else {
                int victim = random.nextInt(nodes.length);
                kill(nodes[victim]);
                awaitAnswers();
                launch(victim, "-XX:TieredStopAtLevel=1", "load\n");
            }
        }
        awaitAnswers();

        System.out.println("POSTGRESQL durable seed=" + SEED + " rounds=" + ROUNDS + " answered="
                + answers.values().stream().mapToInt(Set::size).sum() + " failed=" + failed + " lost="
                + answeredTwice.size());
        assertThat(answeredTwice).as("seed %d", SEED).isEmpty();
    }

    @Test
    @EnabledIfSystemProperty(named = "durable.compare", matches = "true")
    void callsBesidePlainUpdates() throws Exception {
        launchAll("-XX:TieredStopAtLevel=4", "start\n");
        tell(nodes[0], "compare\n");

        assertThat(compared.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }

    /** Waits until each node gets answers, and each account has passed the highest number that it has answered. */
    private void awaitAnswers() {
        Map<String, Long> before = new HashMap<>();
        answers.forEach((name, numbers) -> before.put(name, numbers.last()));
        await().atMost(PATIENCE)
                .until(() -> answers.size() == AccountNode.ACCOUNTS
                        && before.entrySet().stream()
                                .allMatch(each -> answers.get(each.getKey()).last() > each.getValue() + 10)
                        && Arrays.stream(nodes)
                                .allMatch(node -> !node.isAlive()
                                        || answersOfNodes.get(node).get() > 100));
    }

    private static void kill(Process... processes) {
        List<Process> started =
                Arrays.stream(processes).filter(Objects::nonNull).toList();
        started.forEach(process -> process.toHandle().destroyForcibly()); // the handle leaves the output readable
        started.forEach(process -> process.onExit().join());
    }

    private void launchAll(String compiler, String commands) throws IOException {
        for (int i = 0; i < nodes.length; i++) {
            launch(i, compiler, commands);
        }
    }

    private void launch(int index, String compiler, String commands) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx384m",
                "-XX:+UseSerialGC",
                compiler,
                "-cp",
                System.getProperty("java.class.path"),
                AccountNode.class.getName(),
                "--spring.main.web-application-type=none",
                "--logging.level.root=warn",
                "--logging.file.name=target/durable-node-" + index + ".log",
                "--spring.datasource.url=" + System.getProperty("postgresql.url"),
                "--spring.datasource.username=postgres",
                "--distributed-supervisor.start-timeout=3m",
                "--distributed-supervisor.cluster.name=" + cluster,
                "--distributed-supervisor.cluster.port=" + (port + index)));

        Process node = new ProcessBuilder(command).redirectErrorStream(true).start();
        nodes[index] = node;
        answersOfNodes.put(node, new AtomicInteger());
        Thread reader = new Thread(() -> node.inputReader().lines().forEach(line -> hear(node, line)));
        reader.setDaemon(true);
        reader.start();
        tell(node, commands);
    }

    private static void tell(Process node, String commands) throws IOException {
        node.getOutputStream().write(commands.getBytes(StandardCharsets.UTF_8));
        node.getOutputStream().flush();
    }

    private void hear(Process node, String line) {
        String[] words = line.split(" ", -1);
        if (words[0].equals("ANSWER") && line.endsWith(" .")) { // else the kill has cut the line
            long number = Long.parseLong(words[2]);
            answers.compute(words[1], (name, known) -> {
                ConcurrentSkipListSet<Long> numbers = known == null ? new ConcurrentSkipListSet<>() : known;
                if (!numbers.add(number)) {
                    answeredTwice.add(line);
                }
                return numbers;
            });
            answersOfNodes.get(node).incrementAndGet();
        } else if (words[0].equals("FAILED")) {
            failed.incrementAndGet();
        } else if (words[0].equals("POSTGRESQL")) {
            System.out.println(line);
        } else if (words[0].equals("COMPARED")) {
            compared.countDown();
        }
    }
}
