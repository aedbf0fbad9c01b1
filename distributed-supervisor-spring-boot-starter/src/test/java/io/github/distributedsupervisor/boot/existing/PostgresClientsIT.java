package io.github.distributedsupervisor.boot.existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.LifecycleListener;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.boot.ChildStoppedEvent;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.RoleChangedEvent;
import io.github.distributedsupervisor.boot.streams.Jvm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ApplicationListener;

/** Clients as real processes, beside two nodes that call their children  all the time. */
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresClientsIT {

    private static final int ORDERS = 20;
    private static final String JOINS = "the client joins";
    private static final String WORKS = "the work goes on";
    private static final String FAILED = "a call has failed";
    private static final String STOPPED = "a child has stopped";
    private static final String ROLE = "the role has changed";
    private static final Pattern SLOWEST = Pattern.compile("slowest call: (\\d+) ms");

    private final List<String> cluster = Office.newCluster(Clusters.postgresql());
    private final List<Running> all = new ArrayList<>();

    @TempDir
    Path folder;

    enum Job {
        NODE,
        WEB_TIER,
        COMMAND,
        FAILING_COMMAND,
        SENDER
    }

    private record Running(Process process, Path file) {
        String log() {
            return contentOf(file.toFile());
        }

        Running awaitNext(String text) {
            int from = log().length();
            await().atMost(Duration.ofMinutes(3))
                    .failFast(() -> {
                        assertThat(process.isAlive()).as(this::log).isTrue();
                    })
                    .untilAsserted(() -> assertThat(log().substring(from)).contains(text));
            return this;
        }

        int exitCode() throws InterruptedException {
            assertThat(process.waitFor(3, TimeUnit.MINUTES)).as(this::log).isTrue();
            return process.exitValue();
        }

        void signal(String name) throws IOException, InterruptedException {
            assertThat(new ProcessBuilder("kill", "-" + name, "" + process.pid())
                            .start()
                            .waitFor())
                    .isZero();
        }

        void kill() {
            process.destroyForcibly().onExit().join();
        }
    }

    @AfterEach
    void stop() {
        all.forEach(Running::kill);
    }

    private Running start(Job job) throws IOException {
        ProcessBuilder builder = Jvm.of(System.getProperty("java.class.path"), PostgresClientsIT.class, job.name());
        builder.command().add(1, "-XX:TieredStopAtLevel=1");
        builder.command().addAll(cluster);
        Path file = folder.resolve(all.size() + ".log");
        Running running = new Running(builder.redirectOutput(file.toFile()).start(), file);
        all.add(running);
        return running;
    }

    @Test
    void aCommandEndsWithItsWork() throws Exception {
        assertThat(start(Job.SENDER).exitCode()).isZero();
        start(Job.NODE).awaitNext(WORKS);

        assertThat(start(Job.COMMAND).exitCode()).isZero();
        assertThat(start(Job.FAILING_COMMAND).exitCode()).isOne();
    }

    @Test
    void tenClientsComeAndDieUnnoticed() throws Exception {
        // After a deployment, the web tier is the oldest member, which Hazelcast makes its master.
        Running replaced = start(Job.NODE).awaitNext(WORKS);
        Running oldest = start(Job.WEB_TIER).awaitNext(WORKS);
        List<Running> nodes =
                List.of(start(Job.NODE).awaitNext(WORKS), start(Job.NODE).awaitNext(WORKS));
        replaced.process().destroy();
        replaced.exitCode();
        assertThat(replaced.log()).as("a move shows in the log").contains(STOPPED);
        awaitRounds(nodes, 10);
        assertThat(oldest.awaitNext(WORKS).log()).doesNotContain(FAILED);

        // A node that was removed must find that master again.
        nodes.get(1).signal("STOP");
        nodes.get(0).awaitNext("nodes: 1");
        nodes.get(1).signal("CONT");
        nodes.get(0).awaitNext("nodes: 2");
        awaitRounds(nodes, 15);
        List<Integer> before = nodes.stream().map(node -> node.log().length()).toList();

        oldest.kill();
        for (int i = 0; i < 10; i++) {
            Running client = start(Job.WEB_TIER).awaitNext(i % 3 == 2 ? JOINS : WORKS);
            if (i == 4) { // as if its machine had failed
                client.signal("STOP");
                awaitRounds(nodes, 20);
            }
            client.kill();
            assertThat(client.log()).doesNotContain(FAILED);
        }
        awaitRounds(nodes, 8);

        for (int i = 0; i < nodes.size(); i++) {
            String log = nodes.get(i).log().substring(before.get(i));
            assertThat(log).doesNotContain(FAILED, STOPPED, ROLE);
            long slowest = SLOWEST.matcher(log)
                    .results()
                    .mapToLong(each -> Long.parseLong(each.group(1)))
                    .max()
                    .orElseThrow();
            TimeLimits.check("the slowest call of a node", Duration.ofMillis(slowest), Duration.ofSeconds(2));
        }
    }

    /** A round of calls takes a second. */
    private static void awaitRounds(List<Running> nodes, int rounds) {
        IntStream.range(0, rounds).forEach(i -> nodes.get(0).awaitNext(WORKS));
        nodes.get(1).awaitNext(WORKS);
    }

    // ---- the processes

    public static void main(String[] arguments) {
        ProcessHandle.current().parent().ifPresent(test -> {
            var unused = test.onExit().thenRun(() -> Runtime.getRuntime().halt(2));
        });
        Job job = Job.valueOf(arguments[0]);
        var context = Office.start(
                List.of(arguments).subList(1, arguments.length),
                "distributed-supervisor.role=" + (job == Job.NODE ? "node" : "client"));
        DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
        context.publishEvent(new Shop.Paid(job.name()));
        switch (job) {
            case SENDER -> {}
            case COMMAND -> supervisor.entity(Shop.Order.class, "1").mail();
            case FAILING_COMMAND ->
                supervisor.existingEntity(Shop.Order.class, "nobody").mail();
            case NODE, WEB_TIER -> {
                context.addApplicationListener(ApplicationListener.forPayload(PostgresClientsIT::print));
                context.getBean(Config.class)
                        .addListenerConfig(new ListenerConfig((LifecycleListener) event -> System.out.println(JOINS)));
                while (context.isActive()) {
                    callForASecond(supervisor);
                }
            }
        }
    }

    private static void print(Object event) {
        if (event instanceof ChildStoppedEvent stopped && stopped.reason() != StopReason.PASSIVATED) {
            System.out.println(STOPPED + ": " + event);
        } else if (event instanceof RoleChangedEvent) {
            System.out.println(ROLE + ": " + event);
        }
    }

    /** Also creates entities, which a coordinator would put off after the loss of a node. */
    private static void callForASecond(DistributedSupervisor supervisor) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        long slowest = 0;
        for (int i = 0; System.nanoTime() < end; i++) {
            long began = System.nanoTime();
            try {
                supervisor
                        .entity(
                                Shop.Order.class,
                                i % 11 == 0 ? UUID.randomUUID().toString() : "" + i % ORDERS)
                        .touch();
            } catch (RuntimeException e) {
                System.out.println(FAILED + ": " + e);
            }
            slowest = Math.max(slowest, System.nanoTime() - began);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
        System.out.println(WORKS + "; slowest call: " + TimeUnit.NANOSECONDS.toMillis(slowest) + " ms; nodes: "
                + supervisor.nodes().size());
    }
}
