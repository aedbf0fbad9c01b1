package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class IdleClusterTest {

    private long reads(TestCluster cluster) {
        return cluster.nodes.stream()
                .mapToLong(node -> node.hazelcast()
                        .getMap("default.children")
                        .getLocalMapStats()
                        .getQueryCount())
                .sum();
    }

    /** Waits until no node has read all its records for four sweeps, in which an activity was repeated all the time. */
    private void awaitNoReadsDuring(TestCluster cluster, ThrowingRunnable activity) {
        await().until(() -> {
            long before = reads(cluster);
            await().pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .during(TestCluster.SWEEP.multipliedBy(4))
                    .untilAsserted(activity);
            return reads(cluster) == before;
        });
    }

    @Test
    void idleNodesRarelyReadAllRecords() {
        try (TestCluster cluster = TestCluster.of(2)) {
            cluster.startCounters(20);
            awaitNoReadsDuring(cluster, () -> {});
            long before = reads(cluster);
            await().untilAsserted(() -> assertThat(reads(cluster)).isGreaterThan(before));
        }
    }

    @Test
    void changesOfChildrenCauseNoCompleteRead() {
        try (TestCluster cluster = TestCluster.of(2, builder -> builder.minResidency(Duration.ofHours(1)))) {
            DistributedSupervisor supervisor = cluster.first();
            cluster.startCounters(1);
            supervisor.startChild(ChildSpec.of(LedgerChild.class).name("dozer").passivateAfter(Duration.ofMillis(1)));
            awaitNoReadsDuring(cluster, () -> {
                supervisor.call("counter-0", "checkpoint");
                supervisor.terminateChild(
                        supervisor.startChild(ChildSpec.of(CounterChild.class)).name());
                supervisor.call("dozer", "add");
            });
        }
    }
}
