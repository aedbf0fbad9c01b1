package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose application has begun to shut down, but still serves requests. */
@Tag("slow")
class BeginShutdownTest {

    @SupervisedChild(value = "till", onDemand = true)
    @Durable(false)
    public static class Till implements Child, Stateful<Integer> {
        static final AtomicInteger CAPTURED = new AtomicInteger();
        private int total;

        @Override
        public Object onCall(Object message) {
            return ++total;
        }

        @Override
        public Integer captureState() {
            CAPTURED.set(total);
            return total;
        }

        @Override
        public void restoreState(Integer state) {
            total = state;
        }
    }

    private static SupervisorCluster start(int nodes, String mode) {
        SupervisorClusterBuilder builder =
                SupervisorCluster.builder().nodes(nodes).childTypes(List.of(Till.class));
        if (mode.equals("database")) {
            return builder.database(Duration.ofSeconds(30)).start();
        }
        return builder.configurer(new ClusterConfigurer() {
                    @Override
                    public void supervisor(DistributedSupervisorBuilder supervisor, int node) {
                        supervisor.quorum(Quorum.parse(mode));
                    }
                })
                .start();
    }

    private static void addToAll(DistributedSupervisor supervisor, int expected) {
        for (int i = 0; i < 10; i++) {
            assertThat(supervisor.<Integer>call("till:" + i, "add", Duration.ofSeconds(30)))
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"database", "1", "2", "majority"})
    void childrenMoveAtOnceAndRequestsCanStillUseThem(String mode) {
        try (SupervisorCluster cluster = start(2, mode)) {
            DistributedSupervisor leaving = cluster.supervisor(0);
            addToAll(leaving, 1);

            leaving.beginShutdown();
            // until its lease is over
            await().during(Duration.ofSeconds(5))
                    .until(() -> leaving.localChildren().isEmpty());

            addToAll(leaving, 2);
            assertThat(leaving.<Integer>call("till:new", "add")).isEqualTo(1);
            assertThat(leaving.startChild(ChildSpec.of(Till.class)).<Integer>call("add"))
                    .isEqualTo(1);
            assertThat(leaving.terminateChild("till:new")).isTrue();
            assertThatThrownBy(() -> leaving.call("missing", "add")).isInstanceOf(ChildNotFoundException.class);
            if (!mode.equals("2")) {
                cluster.kill(0);
                addToAll(cluster.supervisor(1), 3);
            }
        }
    }

    @Test
    void childThatCannotMoveRunsUntilTheDrain() {
        try (SupervisorCluster cluster = start(2, "database")) {
            DistributedSupervisor leaving = cluster.supervisor(0);
            addToAll(leaving, 1);
            leaving.startChild(ChildSpec.of(Till.class).name("bound").requiredNode("node-0"));

            leaving.beginShutdown();

            await().during(Duration.ofSeconds(2))
                    .until(() -> leaving.localChildren().keySet().equals(Set.of("bound")));
            assertThat(leaving.<Integer>call("bound", "add")).isEqualTo(1);
            assertThat(leaving.drain(Duration.ofSeconds(30))).isTrue();
        }
    }

    @Test
    void lastNodeSavesItsStatesAndHandsOffToANodeThatComesLater() {
        try (SupervisorCluster cluster = start(1, "database")) {
            DistributedSupervisor leaving = cluster.supervisor(0);
            leaving.beginShutdown();
            for (int round = 1; round <= 2; round++) {
                int total = round;
                addToAll(leaving, total);
                await().until(() -> Till.CAPTURED.get() == total);
            }

            cluster.start();

            await().until(() -> leaving.localChildren().isEmpty());
            addToAll(leaving, 3);
        }
    }

    @RepeatedTest(3)
    void nodesThatStopTogetherKeepServingAndLoseNothing() {
        try (SupervisorCluster cluster = start(2, "database")) {
            addToAll(cluster.supervisor(0), 1);

            cluster.nodes().forEach(node -> node.supervisor().beginShutdown());

            AtomicInteger total = new AtomicInteger(1);
            await().during(Duration.ofSeconds(2)).until(() -> {
                addToAll(cluster.supervisor(total.get() % 2), total.incrementAndGet());
                return true;
            });
            cluster.stop(1);
            cluster.stop(0);
            addToAll(cluster.start().supervisor(), total.get() + 1);
        }
    }
}
