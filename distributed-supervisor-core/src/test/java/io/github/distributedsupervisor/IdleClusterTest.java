package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class IdleClusterTest {

    private long reads(TestCluster cluster) {
        return cluster.nodes.stream()
                .mapToLong(node -> node.hazelcast()
                        .getMap("default.children")
                        .getLocalMapStats()
                        .getQueryCount())
                .sum();
    }

    @Test
    void idleNodesRarelyReadRecords() {
        try (TestCluster cluster = TestCluster.of(2)) {
            cluster.startCounters(20);

            // four sweeps; a node that is not idle reads the records in each of them
            Duration quiet = TestCluster.SWEEP.multipliedBy(4);
            await().atMost(Duration.ofSeconds(20)).until(() -> {
                long before = reads(cluster);
                Thread.sleep(quiet.toMillis());
                return reads(cluster) == before;
            });

            long before = reads(cluster);
            cluster.first().terminateChild("counter-0");
            await().untilAsserted(() -> assertThat(reads(cluster)).isGreaterThan(before));
        }
    }

    @Test
    void checkpointsDoNotMakeNodesReadRecords() {
        try (TestCluster cluster = TestCluster.of(1)) {
            cluster.startCounters(1);

            await().until(() -> {
                long before = reads(cluster);
                long end = System.nanoTime() + TestCluster.SWEEP.multipliedBy(4).toNanos();
                while (System.nanoTime() < end) {
                    cluster.first().call("counter-0", "checkpoint");
                }
                return reads(cluster) == before;
            });
        }
    }
}
