package io.github.distributedsupervisor.boot.backlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.backlog.Shop.Mail;
import io.github.distributedsupervisor.boot.backlog.Shop.Wallet;
import io.github.distributedsupervisor.boot.streams.Jvm;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;

/** Durable messages on real processes with 256 MB, which end when those are used up, and are then replaced. */
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class SmallHeapIT {

    private static final String DONE = "the job is done";
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final int SLEEPERS = 600;
    private static final int HARMLESS = 3;

    private final List<String> properties = Shop.properties(Clusters.postgresql());
    private final List<Process> nodes = new ArrayList<>();
    private int deaths;

    @TempDir
    Path folder;

    enum Job {
        NOTHING,
        WAKE_SLEEPERS,
        FAIL_REMINDERS,
        SEND_POISON,
        PUBLISH_POISON,
        PAUSE_AND_DIE,
        RESUME
    }

    @AfterEach
    void stop() {
        nodes.forEach(node -> node.destroyForcibly().onExit().join());
    }

    @Test
    void aMessageToEachOfManyLargeSleepersFitsIntoTheHeap() throws IOException {
        nodes.add(start(Job.WAKE_SLEEPERS));

        awaitLog(Job.NOTHING, log -> log.contains(DONE) || deaths > 0);

        assertThat(deaths).as(log()).isZero();
    }

    @Test
    void manyLargeSleepersWhoseRemindersFailFitIntoTheHeap() throws IOException {
        nodes.add(start(Job.FAIL_REMINDERS));

        awaitLog(Job.NOTHING, log -> log.contains(DONE) || deaths > 0);

        assertThat(deaths).as(log()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"1, SEND_POISON, mail:poison", "2, SEND_POISON, mail:poison", "2, PUBLISH_POISON, listener 'post'"})
    void aMessageThatKillsItsNodesBecomesADeadLetterAndItsNeighboursArrive(int replicas, Job job, String receiver)
            throws IOException {
        if (replicas == 2) {
            nodes.add(start(Job.NOTHING));
            awaitLog(Job.NOTHING, log -> log.contains(DONE));
        }
        nodes.add(start(job));

        awaitLog(
                Job.NOTHING,
                log -> deaths > 3
                        || (log.contains("is a dead letter")
                                && IntStream.range(0, HARMLESS).allMatch(i -> log.contains("mailed harmless-" + i))));

        assertThat(deaths).as(log()).isEqualTo(3);
        assertThat(log().lines().filter(line -> line.contains("is a dead letter")))
                .singleElement()
                .asString()
                .contains(receiver, "its node has failed 3 of 3 times");
    }

    @Test
    void aPauseOutlastsTheDeathOfAllNodes() throws IOException {
        nodes.add(start(Job.PAUSE_AND_DIE));

        awaitLog(Job.RESUME, log -> log.contains("mailed paused"));

        assertThat(log()).containsSubsequence("resumes", "mailed paused");
    }

    private void awaitLog(Job ofSuccessors, Predicate<String> done) {
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
            for (int i = 0; i < nodes.size(); i++) {
                if (!nodes.get(i).isAlive()) {
                    deaths++;
                    nodes.set(i, start(ofSuccessors));
                }
            }
            assertThat(log()).matches(done);
        });
    }

    private String log() throws IOException {
        return Files.readString(folder.resolve("log"));
    }

    private Process start(Job job) throws IOException {
        ProcessBuilder node = Jvm.of(System.getProperty("java.class.path"), SmallHeapIT.class, job.name());
        node.command().add(1, "-XX:TieredStopAtLevel=1");
        properties.forEach(each -> node.command().add("--" + each));
        return node.redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
                .start();
    }

    // ---- the processes

    public static void main(String[] arguments) throws IOException {
        try {
            Shop.provider = (node, address) -> mail(address);
            ApplicationContext context = new SpringApplicationBuilder(Shop.class)
                    .web(WebApplicationType.NONE)
                    .run(arguments);
            run(Job.valueOf(arguments[0]), context);
            System.out.println(DONE);
            System.in.readAllBytes(); // ends when the process of the test has died
        } catch (RuntimeException | AssertionError e) {
            e.printStackTrace(System.out);
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    /** The harmless ones take longer than the poison, so they are running at each death that they can share. */
    private static void mail(String address) {
        Shop.pause(address.equals("poison") ? 5_000 : address.startsWith("harmless") ? 7_000 : 0);
        System.out.println("mailed " + (address.equals("poison") ? address.repeat(100_000_000) : address));
    }

    private static void run(Job job, ApplicationContext context) {
        DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
        Consumer<String> mail = job == Job.PUBLISH_POISON
                ? address -> context.publishEvent(new Shop.Letter(address))
                : address ->
                        supervisor.messages().to("mail", address, Mail.class).send(address);
        switch (job) {
            case NOTHING -> {}
            case WAKE_SLEEPERS -> {
                sendToAll(supervisor, order -> order.grow(300_000));
                sendToAll(supervisor, order -> order.deposit(1));
                assertThat(Shop.STARTS.values().stream()
                                .filter(starts -> starts > 1)
                                .count())
                        .as("those that have slept")
                        .isGreaterThan(SLEEPERS * 4 / 5);
                assertThat(supervisor.entity("order", "300", Wallet.class).balance())
                        .isOne();
            }
            case FAIL_REMINDERS -> {
                Shop.BROKEN_AMOUNTS.add(1L);
                sendToAll(supervisor, order -> order.grow(300_000));
                sendToAll(supervisor, order -> order.remind(Duration.ofSeconds(45)));
                await().atMost(PATIENCE).until(() -> Shop.PUT_OFF.size() == SLEEPERS);
                Shop.BROKEN_AMOUNTS.clear();
                await().atMost(PATIENCE).until(() -> Shop.REMINDED.size() >= SLEEPERS);
                assertThat(Shop.REMINDED).doesNotHaveDuplicates();
            }
            case SEND_POISON, PUBLISH_POISON -> {
                mail.accept("poison");
                IntStream.range(0, HARMLESS).forEach(i -> mail.accept("harmless-" + i));
            }
            case PAUSE_AND_DIE -> {
                supervisor.operations().messages().pause("mail");
                mail.accept("paused");
                Runtime.getRuntime().halt(1);
            }
            case RESUME -> {
                Wallet order = supervisor.entity("order", "1", Wallet.class);
                order.depositLater(Duration.ofSeconds(3), 1);
                await().atMost(PATIENCE).until(() -> order.balance() == 1);
                System.out.println("resumes");
                supervisor.operations().messages().resume("mail");
            }
        }
    }

    private static void sendToAll(DistributedSupervisor supervisor, Consumer<Wallet> method) {
        IntStream.range(0, SLEEPERS)
                .forEach(i -> method.accept(supervisor.messages().to("order", Integer.toString(i), Wallet.class)));
        await().atMost(PATIENCE)
                .until(() -> supervisor.operations().messages().backlog().equals(MessageBacklog.NONE));
    }
}
