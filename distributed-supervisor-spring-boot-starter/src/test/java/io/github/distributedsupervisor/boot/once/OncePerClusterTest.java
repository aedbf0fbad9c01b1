package io.github.distributedsupervisor.boot.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.test.SupervisorCluster;
import io.github.distributedsupervisor.test.SupervisorClusterTest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Methods and lifecycle beans run once in the cluster, also when nodes die, leave or are cut off. */
@Tag("slow")
@SupervisorClusterTest(nodes = 3, classes = OncePerClusterTest.Application.class)
class OncePerClusterTest {

    private static final List<Run> RUNS = new CopyOnWriteArrayList<>();
    private static final List<String> SESSIONS = new CopyOnWriteArrayList<>();

    @Test
    void runsOnceWhileNodesDieAndLeave(SupervisorCluster cluster) {
        RUNS.clear();
        awaitRuns(5);
        int first = cluster.awaitRunning("jobs.tick").node();

        cluster.kill(first);
        cluster.awaitRunning("jobs.tick");
        awaitRuns(5);
        cluster.awaitSettled(); // before the cluster has settled, another run may be repeated
        int second = cluster.awaitRunning("jobs.tick").node();
        cluster.stop(second);
        int third = cluster.awaitRunning("jobs.tick").node();
        awaitRuns(5);

        List<Run> runs = List.copyOf(RUNS);
        for (int i = 1; i < runs.size(); i++) {
            Run before = runs.get(i - 1);
            assertThat(runs.get(i).begun())
                    .as("%s begins after %s has ended", runs.get(i), before)
                    .isAfterOrEqualTo(before.ended());
        }
        assertThat(runs.get(runs.size() - 1).node()).isEqualTo("node-" + third);
        List<Instant> times = runs.stream().map(Run::scheduledFor).toList();
        assertThat(times).isSorted();
        assertThat(Set.copyOf(times))
                .as("only the run that was under way on the killed node is repeated")
                .hasSizeGreaterThanOrEqualTo(times.size() - 1);
    }

    @Test
    void startsALifecycleElsewhereOnceItHasStopped(SupervisorCluster cluster) {
        int first = cluster.awaitRunning("session").node();

        cluster.stop(first);

        int second = cluster.awaitRunning("session").node();
        assertThat(SESSIONS).endsWith("start on node-" + first, "stop on node-" + first, "start on node-" + second);
    }

    @Test
    @SupervisorClusterTest(
            nodes = 3,
            classes = Application.class,
            properties = {"distributed-supervisor.min-nodes=majority", "distributed-supervisor.lease=6s"})
    void stopsCutOffLifecycleBeforeAnotherStarts(SupervisorCluster cluster) {
        int first = cluster.awaitRunning("session").node();

        cluster.partition(first);

        int second = cluster.awaitRunning("session").notOn(first).node();
        assertThat(SESSIONS).endsWith("start on node-" + first, "stop on node-" + first, "start on node-" + second);
    }

    @Test
    void pausedMethodRunsOnNoNode(SupervisorCluster cluster) {
        awaitRuns(2);
        SupervisorOperations operations = cluster.supervisor().operations();
        assertThat(operations.pauseSchedules("jobs.tick")).isTrue();
        await().until(() -> {
            int before = RUNS.size();
            Thread.sleep(500);
            return RUNS.size() == before;
        });

        cluster.stop(cluster.awaitRunning("jobs.tick").node());
        cluster.awaitRunning("jobs.tick");
        int before = RUNS.size();
        await().pollDelay(Duration.ofSeconds(1)).until(() -> true);
        assertThat(RUNS).hasSize(before);

        cluster.supervisor().operations().resumeSchedules("jobs.tick");
        awaitRuns(2);
    }

    @Test
    void leavesMethodsWithoutTheAnnotationToSpring(SupervisorCluster cluster) {
        await().untilAsserted(() -> assertThat(cluster.nodes())
                .allMatch(node -> node.applicationContext().getBean(Jobs.class).everywhere > 0));
    }

    private static void awaitRuns(int count) {
        int before = RUNS.size();
        await().atMost(Duration.ofSeconds(30)).until(() -> RUNS.size() >= before + count);
    }

    record Run(String node, Instant scheduledFor, Instant begun, Instant ended) {}

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableScheduling
    static class Application {

        @Bean
        Jobs jobs(Environment environment) {
            return new Jobs(environment);
        }

        @Bean
        @OncePerCluster
        SmartLifecycle session(Environment environment) {
            return new Session(environment);
        }
    }

    static class Jobs {

        private final Environment environment;
        volatile int everywhere;

        Jobs(Environment environment) {
            this.environment = environment;
        }

        @Scheduled(fixedRate = 100)
        @OncePerCluster
        void tick() throws InterruptedException {
            Instant due = ScheduledRun.current().orElseThrow().scheduledFor();
            Instant begun = Instant.now();
            Thread.sleep(20);
            RUNS.add(new Run(nameOf(environment), due, begun, Instant.now()));
        }

        @Scheduled(fixedRate = 100)
        void everywhere() {
            everywhere++;
        }
    }

    /** Stops slowly, and calls back from another thread. */
    static class Session implements SmartLifecycle {

        private final Environment environment;
        private volatile boolean running;

        Session(Environment environment) {
            this.environment = environment;
        }

        @Override
        public void start() {
            SESSIONS.add("start on " + nameOf(environment));
            running = true;
        }

        @Override
        public void stop(Runnable callback) {
            new Thread(() -> {
                        stop();
                        callback.run();
                    })
                    .start();
        }

        @Override
        public void stop() {
            try {
                Thread.sleep(200);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            SESSIONS.add("stop on " + nameOf(environment));
            running = false;
        }

        @Override
        public boolean isRunning() {
            return running;
        }
    }

    private static String nameOf(Environment environment) {
        return environment.getRequiredProperty("distributed-supervisor.node-name");
    }
}
