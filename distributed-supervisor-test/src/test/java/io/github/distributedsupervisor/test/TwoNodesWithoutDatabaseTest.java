package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two nodes with eight workers and no setting. After each test, the kit checks that no worker ever ran twice. */
@Timeout(180)
@SupervisorClusterTest(nodes = 2, childTypes = SplitMergeTest.Diary.class)
class TwoNodesWithoutDatabaseTest {

    private static final List<String> WORKERS =
            IntStream.range(0, 8).mapToObj(i -> "worker-" + i).toList();

    private SupervisorCluster cluster;

    @BeforeEach
    void startWorkers() {
        for (String name : WORKERS) {
            cluster.supervisor(0)
                    .startChild(ChildSpec.of(SplitMergeTest.Diary.class).name(name));
        }
        cluster.awaitSettled();
    }

    @Test
    void noWorkerRunsInAPartitionAndAllAnswerAfterIt() {
        for (String name : WORKERS) {
            call(0, name, "before");
            call(0, name, "checkpoint");
        }

        cluster.partition(0);
        cluster.awaitSettled();

        // longer than the wait of a takeover
        await().during(Duration.ofSeconds(5))
                .until(() -> cluster.nodes().stream()
                        .allMatch(node -> node.supervisor().localChildren().isEmpty()));
        cluster.heal();
        cluster.awaitSettled();
        for (String name : WORKERS) {
            assertThat(call(0, name, "entries")).isEqualTo(List.of("before"));
            assertThat(call(1, name, "entries")).isEqualTo(List.of("before"));
        }
    }

    @Test
    void allWorkersAnswerAfterAKill() {
        cluster.kill(0);

        for (String name : WORKERS) {
            cluster.awaitRunning(name).notOn(0);
            assertThat(call(1, name, "entries")).isEqualTo(List.of());
        }
    }

    private Object call(int node, String worker, String message) {
        return cluster.supervisor(node).call(worker, message, Duration.ofSeconds(20));
    }
}
