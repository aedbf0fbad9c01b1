package io.github.distributedsupervisor.boot.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.operations.OpenStreams;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.test.ClusterConfigurer;
import io.github.distributedsupervisor.test.SupervisorCluster;
import io.github.distributedsupervisor.test.SupervisorClusterBuilder;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionFactory;

/** Two nodes in the database mode. Children start on node 0, so node 1 reads their streams over the network. */
final class Theatre implements AutoCloseable {

    final SupervisorCluster cluster;
    String name = "";
    private int started;

    Theatre() {
        this(true);
    }

    Theatre(boolean withDatabase) {
        SupervisorClusterBuilder builder = SupervisorCluster.builder()
                .nodes(2)
                .childTypes(List.of(StageChild.class, StageChild.Saved.class))
                .database(Duration.ofMinutes(2))
                .configurer(new ClusterConfigurer() {
                    @Override
                    public void supervisor(DistributedSupervisorBuilder supervisor, int node) {
                        supervisor.callTimeout(Duration.ofMinutes(1));
                    }
                });
        cluster = (withDatabase ? builder.database(Duration.ofSeconds(30)) : builder).start();
    }

    static ConditionFactory soon() {
        return await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(5));
    }

    Stage start(int from) {
        return start(from, ChildSpec.of(StageChild.class));
    }

    Stage start(int from, ChildSpec spec) {
        name = "stage-" + started++;
        cluster.supervisor(0).startChild(spec.name(name), operations(0).local().node());
        return from(from);
    }

    Stage from(int node) {
        return cluster.supervisor(node).child(name, Stage.class);
    }

    SupervisorOperations operations(int node) {
        return cluster.supervisor(node).operations();
    }

    void move() {
        assertThat(operations(0).move(name, operations(1).local().node())).isTrue();
    }

    void awaitNothingLeft() {
        soon().untilAsserted(() -> assertThat(cluster.nodes())
                .extracting(node -> node.supervisor().operations().localStreams())
                .containsOnly(OpenStreams.NONE));
    }

    @Override
    public void close() {
        cluster.close();
    }
}
