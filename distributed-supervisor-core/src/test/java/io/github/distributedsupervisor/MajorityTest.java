package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.internal.bridge.Inventory;
import io.github.distributedsupervisor.operations.NodeReport;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** The two rules that make a majority usable without a setting, on real members and with real lock files. */
class MajorityTest {

    private static NodeReport.Lease leaseOf(TestCluster.Node node) {
        return node.supervisor().operations().local().lease();
    }

    @Test
    void twoNodesOfOneMachineFailOver() {
        try (TestCluster cluster = TestCluster.of(2)) {
            cluster.startCounters(8);

            cluster.nodes.remove(0).crash();

            await().until(cluster::allRunning);
            assertThat(cluster.children()).hasSize(8);
            assertThat(leaseOf(cluster.nodes.get(0))).isEqualTo(new NodeReport.Lease(true, 1, 1));
        }
    }

    @Test
    void twoMachinesWaitForAReplacement() {
        try (TestCluster cluster = TestCluster.of(2, TestCluster::onOwnMachine)) {
            cluster.startCounters(8);

            cluster.nodes.remove(0).crash();

            await().until(() -> cluster.first().localChildren().isEmpty());
            assertThat(leaseOf(cluster.nodes.get(0))).isEqualTo(new NodeReport.Lease(false, 2, 2));
            cluster.add();
            await().until(cluster::allRunning);
        }
    }

    @Test
    void newClusterWaitsForAMajorityOfItsListAndThenShrinks() {
        try (TestCluster cluster = new TestCluster(builder -> builder.startTimeout(Duration.ofSeconds(2)))) {
            TestCluster.Node first = cluster.add(firstOfThree(cluster));
            assertThat(leaseOf(first)).isEqualTo(new NodeReport.Lease(false, 2, 3));
            assertThatThrownBy(() -> cluster.startCounters(1))
                    .hasMessageContaining("a new cluster needs a majority of the 3 members");

            TestCluster.Node second = cluster.add();
            await().until(() -> leaseOf(first).held() && leaseOf(second).held());
            cluster.nodes.remove(1).leave();

            await().until(() -> leaseOf(first).equals(new NodeReport.Lease(true, 1, 1)));
        }
    }

    @Test
    void operatorLetsALoneNodeGoOn() {
        try (TestCluster cluster = new TestCluster(UnaryOperator.identity())) {
            cluster.add(firstOfThree(cluster));

            Inventory inventory = (Inventory) cluster.first().operations();
            assertThat(inventory.pulse().awaitsLostNodes()).isTrue();

            assertThat(cluster.first().operations().acceptLostNodes()).isEqualTo(2);

            assertThat(inventory.pulse().awaitsLostNodes()).isFalse();
            cluster.startCounters(1);
            assertThat(cluster.first().localChildren()).hasSize(1);
        }
    }

    /** The list changes after the member's start, so that it need not look for members that do not exist. */
    private static HazelcastInstance firstOfThree(TestCluster cluster) {
        Config config = TestCluster.config(cluster.name());
        HazelcastInstance member = Hazelcast.newHazelcastInstance(config);
        int port = member.getCluster().getLocalMember().getAddress().getPort();
        config.getNetworkConfig()
                .getJoin()
                .getTcpIpConfig()
                .setMembers(List.of("127.0.0.1:" + port, "127.0.0.1:" + (port + 1), "127.0.0.1:" + (port + 2)));
        return member;
    }
}
