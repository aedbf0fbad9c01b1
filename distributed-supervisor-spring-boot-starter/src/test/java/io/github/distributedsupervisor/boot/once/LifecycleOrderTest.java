package io.github.distributedsupervisor.boot.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.applications.Applications;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Scheduled;

/** Jobs and lifecycle beans start, stop and pause in the order of plain Spring. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class LifecycleOrderTest {

    private static final List<String> SEEN = new CopyOnWriteArrayList<>();
    private static final Duration QUIET = Duration.ofMillis(700);
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    @RegisterExtension
    final Applications applications = new Applications();

    @BeforeEach
    void forget() {
        SEEN.clear();
    }

    private static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Takes its time to start and to stop, so that a wrong order shows. */
    static class Part implements SmartLifecycle {
        private final String name;
        private final int phase;
        private final long millis;
        private volatile boolean running;
        private volatile Runnable beforeStop = () -> {};

        Part(String name, int phase, long millis) {
            this.name = name;
            this.phase = phase;
            this.millis = millis;
        }

        @Override
        public void start() {
            sleep(millis);
            running = true;
            SEEN.add("start " + name);
        }

        @Override
        public void stop() {
            beforeStop.run();
            running = false;
            SEEN.add("stop " + name);
            sleep(millis);
        }

        @Override
        public boolean isRunning() {
            return running;
        }

        @Override
        public int getPhase() {
            return phase;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void beanRunsWithinTheBeanThatIsInjected(boolean supervised) {
        startAndClose(supervised, Injected.class);

        assertThat(SEEN).containsExactly("start broker", "start session", "stop session", "stop broker");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void beanRunsWithinTheBeansOfEarlierPhases(boolean supervised) {
        startAndClose(supervised, Phases.class);

        assertThat(SEEN).containsExactly("start broker", "start session", "stop session", "stop broker");
    }

    private void startAndClose(boolean supervised, Class<?> beans) {
        ConfigurableApplicationContext context = applications.start(supervised, beans);
        await().until(() -> SEEN.contains("start session"));
        context.close();
    }

    static class Injected {
        @Bean
        @OncePerCluster
        Part session(@Qualifier("broker") Part broker) {
            return new Part("session", 0, 0);
        }

        @Bean
        Part broker() {
            return new Part("broker", SmartLifecycle.DEFAULT_PHASE, 700);
        }
    }

    static class Phases {
        @Bean
        @OncePerCluster
        Part session() {
            return new Part("session", SmartLifecycle.DEFAULT_PHASE, 0);
        }

        @Bean
        Part broker() {
            return new Part("broker", SmartLifecycle.DEFAULT_PHASE - 100, 700);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void jobBeginsNoRunWithoutItsBeans(boolean supervised) {
        ConfigurableApplicationContext context = applications.start(supervised, JobWithBroker.class, "work=0");
        await().until(() -> SEEN.contains("run with broker: true"));

        context.close();

        assertThat(SEEN).doesNotContain("run with broker: false");
    }

    @Test
    void beansOfAJobStopAfterItsRun() {
        ConfigurableApplicationContext context = applications.start(JobWithBroker.class, "work=1000");
        await().until(() -> SEEN.contains("begin"));

        context.close();

        assertThat(SEEN).endsWith("run with broker: true", "stop broker");
    }

    @Test
    void beansOfAJobStopWhenTheDrainTimeoutIsOver() {
        ConfigurableApplicationContext context =
                applications.start(JobWithBroker.class, "work=3600000", "distributed-supervisor.drain-timeout=2s");
        await().until(() -> SEEN.contains("begin"));

        context.close();

        assertThat(SEEN).containsExactly("start broker", "begin", "stop broker");
    }

    record Sender(Part broker) {}

    static class Job {
        private final Sender sender;
        private final long work;

        Job(Sender sender, long work) {
            this.sender = sender;
            this.work = work;
        }

        @Scheduled(fixedDelay = 100)
        @OncePerCluster
        void run() {
            SEEN.add("begin");
            sleep(work);
            SEEN.add("run with broker: " + sender.broker().isRunning());
        }
    }

    static class JobWithBroker {
        @Bean
        Job job(Sender sender, @Value("${work}") long work) {
            return new Job(sender, work);
        }

        @Bean
        Sender sender(Part broker) {
            return new Sender(broker);
        }

        @Bean
        Part broker() {
            return new Part("broker", SmartLifecycle.DEFAULT_PHASE, 700);
        }
    }

    @Test
    void beanThatNeedsNoOtherRunsUntilItMoves() {
        ConfigurableApplicationContext first = applications.start(Pausing.class, "node=a");
        await().until(() -> SEEN.contains("start session on a"));
        DistributedSupervisor supervisor = first.getBean(DistributedSupervisor.class);
        Part session = first.getBean(Part.class);
        session.beforeStop =
                () -> SEEN.add("leaving: " + supervisor.nodes().get(0).draining());

        first.close();

        assertThat(SEEN).containsSubsequence("leaving: true", "stop session on a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pausedContextRunsNothing(boolean supervised) {
        ConfigurableApplicationContext context = applications.start(supervised, Pausing.class, "node=a");
        await().until(() -> SEEN.containsAll(List.of("run on a", "start session on a")));

        context.pause();

        assertThat(SEEN).contains("stop session on a");
        SEEN.clear();
        await().during(QUIET).until(SEEN::isEmpty);

        context.restart();

        await().until(() -> SEEN.containsAll(List.of("run on a", "start session on a")));
    }

    /** The contexts of two test classes have the same cluster name, unless the tests say otherwise. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void contextThatIsNotPausedRunsEverything(boolean supervised) {
        ConfigurableApplicationContext first = applications.start(supervised, Pausing.class, "node=a");
        await().until(() -> SEEN.contains("run on a"));
        first.pause();
        SEEN.clear();

        ConfigurableApplicationContext second = applications.start(supervised, Pausing.class, "node=b");

        awaitOnly("b");
        second.pause();
        SEEN.clear();
        first.restart();
        awaitOnly("a");
    }

    private static void awaitOnly(String node) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(SEEN)
                        .containsOnly("run on " + node, "other on " + node, "start session on " + node));
    }

    static class Pausing {
        private final String node;

        Pausing(@Value("${node}") String node) {
            this.node = node;
        }

        @Scheduled(fixedDelay = 50)
        @OncePerCluster("run")
        void run() {
            SEEN.add("run on " + node);
        }

        @Scheduled(fixedDelay = 50)
        @OncePerCluster("other")
        void other() {
            SEEN.add("other on " + node);
        }

        @Bean
        @OncePerCluster
        Part session() {
            return new Part("session on " + node, SmartLifecycle.DEFAULT_PHASE, 0);
        }
    }

    @Test
    void beanThatNeedsABeanOfAnotherNodeIsExplained(CapturedOutput output) {
        applications.start(Reversed.class);

        assertThat(output).containsPattern("WARN .*'consumer' depends on the bean 'session'");
    }

    static class Reversed {
        @Bean
        @OncePerCluster
        Part session() {
            return new Part("session", 0, 0);
        }

        @Bean
        Part consumer(@Qualifier("session") Part session) {
            return new Part("consumer", 0, 0);
        }
    }
}
