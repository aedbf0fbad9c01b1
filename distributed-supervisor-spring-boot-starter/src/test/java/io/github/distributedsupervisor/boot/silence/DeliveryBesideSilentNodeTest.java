package io.github.distributedsupervisor.boot.silence;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.test.ClusterConfigurer;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** Events and durable messages wait only for the short lease of a node. Hazelcast removes no member in these tests. */
@Tag("slow")
class DeliveryBesideSilentNodeTest {

    private static final List<Run> RUNS = new CopyOnWriteArrayList<>();
    private static final Map<Run, Long> INTERRUPTED_AT = new ConcurrentHashMap<>();

    private static volatile CountDownLatch release;
    private static SupervisorCluster cluster;

    record Task(String key, int number, boolean hangs) {}

    record Run(Task task, String node, long nanos) {}

    interface Counter {
        void add();

        int read();
    }

    @SupervisedEntity("counter")
    static class CounterEntity extends EntityChild<Integer> implements Counter {
        CounterEntity() {
            super(0);
        }

        @Override
        public void add() {
            setState(state() + 1);
        }

        @Override
        public int read() {
            return state();
        }
    }

    @EnableAutoConfiguration
    static class Application {
        @Value("${distributed-supervisor.node-name}")
        private String node;

        @DurableEventListener(value = "tasks", key = "key", concurrency = 4)
        void on(Task task) throws InterruptedException {
            Run run = new Run(task, node, System.nanoTime());
            RUNS.add(run);
            try {
                Thread.sleep(20); // quicker methods are not lent
                if (task.hangs()) {
                    release.await();
                }
            } catch (InterruptedException e) {
                INTERRUPTED_AT.put(run, System.nanoTime());
                throw e;
            }
        }
    }

    @BeforeAll
    static void start() {
        cluster = Clusters.withoutWeb(() -> SupervisorCluster.builder()
                .nodes(2)
                .classes(Application.class)
                .properties((Clusters.hasServer() ? Clusters.server() : Clusters.h2()).toArray(String[]::new))
                .configurer(new ClusterConfigurer() {
                    @Override
                    public void hazelcast(Config config, int node) {
                        config.setProperty("hazelcast.max.no.heartbeat.seconds", "600");
                    }
                })
                .start());
    }

    @BeforeEach
    void begin() {
        RUNS.clear();
        release = new CountDownLatch(1);
        cluster.awaitSettled();
    }

    @AfterEach
    void end() {
        release.countDown();
        cluster.verify();
        cluster.awaitMessages();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static void publish(int node, Task task) {
        cluster.node(node).applicationContext().publishEvent(task);
    }

    private static List<Run> runsOf(Task task) {
        return RUNS.stream().filter(run -> run.task().equals(task)).toList();
    }

    private static Duration between(long earlier, long later) {
        return Duration.ofNanos(later - earlier);
    }

    /** The host of the listener, when that has run well. */
    private static int host() {
        publish(0, new Task("first", 0, false));
        cluster.awaitMessages();
        await().during(Duration.ofMillis(2_500)).until(() -> true);
        return cluster.awaitRunning("tasks:events").node();
    }

    /** Lets a lent event hang, and publishes the next one of its key. */
    private static Run hangOnBorrower(int host) {
        List.of("a", "b", "c", "d").forEach(key -> publish(host, new Task(key, 0, true)));
        await().until(() -> RUNS.stream().filter(run -> run.task().hangs()).count() == 4);
        Run lent = RUNS.stream()
                .filter(run -> run.task().hangs()
                        && run.node().equals(cluster.node(1 - host).name()))
                .findFirst()
                .orElseThrow();
        publish(host, new Task(lent.task().key(), 1, false));
        return lent;
    }

    private static void assertNextEventFollows(Run lent) {
        Task next = new Task(lent.task().key(), 1, false);
        assertThat(runsOf(next)).isEmpty();
        release.countDown();
        await().until(() -> !runsOf(next).isEmpty());
    }

    @Test
    void listenerOfAPausedNodeGoesOnWhenItsMethodsWouldHaveBeenInterrupted() {
        int host = host();
        Task task = new Task("late", 0, false);

        long pausedAt = System.nanoTime();
        cluster.pause(host);
        publish(1 - host, task);

        await().until(() -> !runsOf(task).isEmpty());
        assertThat(between(pausedAt, runsOf(task).get(0).nanos())).isGreaterThan(Duration.ofSeconds(3));
    }

    @Test
    void eventsOfAPausedBorrowerRunAgainInTheirOrder() {
        int host = host();
        Run lent = hangOnBorrower(host);

        cluster.pause(1 - host);

        await().until(() -> runsOf(lent.task()).size() == 2);
        assertNextEventFollows(lent);

        cluster.resume(1 - host);
        RUNS.clear();
        await().alias("a loan under its new lease").until(() -> {
            List.of("e", "f", "g").forEach(key -> publish(host, new Task(key, 0, false)));
            cluster.awaitMessages();
            return RUNS.stream().anyMatch(run -> run.node().equals(lent.node()));
        });
    }

    @Test
    void borrowerWithoutTheDatabaseOutlastsALapseAndInterruptsBeforeTheEventRunsAgain() {
        int host = host();
        Run lent = hangOnBorrower(host);
        long cutAt = System.nanoTime();

        cluster.database().makeUnavailableFor(1 - host);

        await().until(() -> runsOf(lent.task()).size() == 2);
        assertThat(INTERRUPTED_AT.get(lent))
                .isLessThan(runsOf(lent.task()).get(1).nanos());
        assertThat(between(cutAt, INTERRUPTED_AT.get(lent))).isGreaterThan(Duration.ofSeconds(2));
        assertNextEventFollows(lent);
    }

    @Test
    void durableMessagesReachTheEntitiesOfAPausedNodeAndNewOnes() {
        String held = UUID.randomUUID().toString();
        cluster.supervisor(0).entity(Counter.class, held).add();
        int host = cluster.awaitRunning("counter:" + held).node();
        List<String> ids = List.of(held, held + "-a", held + "-b", held + "-c", held + "-d");

        cluster.pause(host);
        ids.forEach(id ->
                cluster.supervisor(1 - host).messages().to(Counter.class, id).add());

        await().until(() -> ids.stream()
                .allMatch(id -> cluster.supervisor(1 - host).localChildren().containsKey("counter:" + id)));
        await().untilAsserted(() -> assertThat(ids)
                .map(id ->
                        cluster.supervisor(1 - host).entity(Counter.class, id).read())
                .containsExactly(2, 1, 1, 1, 1));
    }
}
