package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.operations.NodeRole;
import io.github.distributedsupervisor.operations.NodeRole.Kind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The test kit's database decides which nodes run children. */
@Tag("slow")
@SupervisorClusterTest(nodes = 2, childTypes = CounterChild.class, database = true, outageToleranceSeconds = 9)
class SharedDatabaseTest {

    private static final Duration PATIENCE = Duration.ofSeconds(45);

    private static RunningChild startCounter(SupervisorCluster cluster) {
        cluster.supervisor().startChild(ChildSpec.of(CounterChild.class).name("counter"));
        assertThat(cluster.supervisor().<Integer>call("counter", "count")).isOne();
        return cluster.awaitRunning("counter");
    }

    private static NodeRole role(ClusterNode node) {
        return node.supervisor().operations().role().orElseThrow();
    }

    private static List<Kind> kinds(SupervisorCluster cluster) {
        return cluster.nodes().stream().map(node -> role(node).kind()).toList();
    }

    @Test
    void survivorOfTwoTakesOver(SupervisorCluster cluster) {
        RunningChild counter = startCounter(cluster);

        cluster.kill(counter.node());

        cluster.awaitRunning("counter").notOn(counter.node());
    }

    @Test
    void oneSideOfAPartitionBecomesAStandby(SupervisorCluster cluster) {
        startCounter(cluster);

        cluster.partition(0);
        cluster.awaitSettled();

        assertThat(kinds(cluster)).containsExactlyInAnyOrder(Kind.ACTIVE, Kind.STANDBY);
        int standby = kinds(cluster).indexOf(Kind.STANDBY);
        assertThatThrownBy(() -> cluster.supervisor(standby).call("counter", "count"))
                .isInstanceOf(NodeUnavailableException.class);
    }

    @Test
    void pausedNodeIsReplacedAndComesBack(SupervisorCluster cluster) {
        RunningChild counter = startCounter(cluster);

        cluster.pause(counter.node());

        cluster.awaitRunning("counter").notOn(counter.node());
    }

    @Test
    void outageOfOneNodeStopsNothing(SupervisorCluster cluster) {
        RunningChild counter = startCounter(cluster);

        cluster.database().makeUnavailableFor(counter.node());

        await().until(() -> role(cluster.node(counter.node())).databaseProblem() != null);
        await().during(Duration.ofSeconds(11))
                .atMost(PATIENCE)
                .until(() -> kinds(cluster).equals(List.of(Kind.ACTIVE, Kind.ACTIVE)));
        assertThat(role(cluster.node(1 - counter.node())).databaseProblem()).isNull();
        assertThat(cluster.awaitRunning("counter").incarnation()).isEqualTo(counter.incarnation());
    }

    @Test
    void longOutageStopsChildrenUntilTheDatabaseIsBack(SupervisorCluster cluster) {
        startCounter(cluster);

        cluster.database().makeUnavailable();
        await().atMost(PATIENCE).until(() -> kinds(cluster).equals(List.of(Kind.CUT_OFF, Kind.CUT_OFF)));
        cluster.awaitSettled();
        cluster.database().makeAvailable();

        cluster.awaitSettled();
        assertThat(cluster.supervisor().<Integer>call("counter", "count")).isEqualTo(2);
    }

    @Test
    void childrenOutliveAllNodes(SupervisorCluster cluster) {
        startCounter(cluster);

        cluster.stop(0);
        cluster.stop(1);
        cluster.start();

        cluster.awaitRunning("counter");
        assertThat(cluster.supervisor().<Integer>call("counter", "count")).isEqualTo(2);
    }

    @Test
    @SupervisorClusterTest(nodes = 1, childTypes = CounterChild.class, database = true, outageToleranceSeconds = 600)
    void restartOfTheOnlyNodeDoesNotWaitForTheTolerance(SupervisorCluster cluster) {
        startCounter(cluster);

        cluster.kill(0);
        cluster.start(0);

        cluster.awaitRunning("counter");
    }

    @Test
    @SupervisorClusterTest(nodes = 1, childTypes = CounterChild.class)
    void clusterWithoutDatabaseSaysSo(SupervisorCluster cluster) {
        assertThatThrownBy(cluster::database).hasMessageContaining("database = true");
    }
}
