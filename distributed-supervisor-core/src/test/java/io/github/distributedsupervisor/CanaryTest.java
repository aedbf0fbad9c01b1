package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Two versions of an entity run side by side for a long time. */
class CanaryTest {

    /** Longer than a sender's pause between two attempts, or the entity sleeps again before the sender finds it on the new node. */
    private static final Duration IDLE = Duration.ofSeconds(2);

    private final AtomicInteger nextVersion = new AtomicInteger(2);
    private final AtomicInteger startsOnOldNode = new AtomicInteger();

    private final TestDatabase database = new TestDatabase();

    @SupervisedEntity(value = "canary", transactional = false)
    static final class Counter extends EntityChild<Integer> {

        private final int version;

        Counter(int version) {
            super(0);
            this.version = version;
        }

        @Override
        public Object onCall(Object message) {
            setState(state() + 1);
            return state();
        }

        @Override
        public int stateVersion() {
            return version;
        }
    }

    private DistributedSupervisorBuilder configure(DistributedSupervisorBuilder builder) {
        int version = nextVersion.getAndDecrement();
        Duration soon = Duration.ofMillis(5);
        return database.serve(builder)
                .restartBackOff(new RestartBackOff(soon, 1, soon, 0, Duration.ofMinutes(1)))
                .childType("canary", arguments -> {
                    startsOnOldNode.addAndGet(version == 1 ? 1 : 0);
                    return new Counter(version);
                })
                .onDemand(ChildSpec.of("canary").passivateAfter(IDLE).intensity(2, Duration.ofHours(1)));
    }

    @Test
    void wakingsThatBeginOnTheOldNodeDoNotAddUpToAQuarantine() {
        try (TestCluster cluster = new TestCluster(this::configure)) {
            DistributedSupervisor supervisor = cluster.add().supervisor();
            List<String> names =
                    IntStream.range(0, 20).mapToObj(i -> "canary:" + i).toList();
            names.forEach(name -> supervisor.call(name, "add"));
            cluster.add();
            await().until(cluster::partitionsSpread);

            for (int expected = 2; expected <= 4; expected++) {
                await().until(() -> names.stream()
                        .allMatch(name -> supervisor.whereis(name).orElseThrow().status() == ChildStatus.PASSIVE));
                assertThat(names)
                        .map(name -> supervisor.<Integer>call(name, "add"))
                        .containsOnly(expected);
            }
            assertThat(startsOnOldNode).hasValueGreaterThan(2);
        }
    }
}
