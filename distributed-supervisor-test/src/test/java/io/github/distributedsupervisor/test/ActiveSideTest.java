package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The side that runs the children stays when a split ends, although Hazelcast would merge it into the other one. A member
 * that merges gets a new id.
 */
@Tag("slow")
@Timeout(240)
class ActiveSideTest {

    private static final Duration MERGED = Duration.ofSeconds(90);

    @Test
    void eitherOfTwoNodesRejoinsAfterAPause() {
        try (SupervisorCluster cluster = start(withDatabase(2))) {
            for (int paused = 0; paused < 2; paused++) {
                int healthy = 1 - paused;
                UUID before = memberId(cluster, healthy);
                cluster.pause(paused);
                cluster.awaitSettled();

                cluster.resume(paused);

                awaitOneCluster(cluster);
                cluster.awaitSettled();
                assertThat(memberId(cluster, healthy)).isEqualTo(before);
            }
            cluster.verify();
        }
    }

    @Test
    void twoNodesThatHaveLostTheDatabaseRejoinTheThird() {
        try (SupervisorCluster cluster = start(withDatabase(3))) {
            UUID before = memberId(cluster, 2);
            cluster.database().makeUnavailableFor(0);
            cluster.database().makeUnavailableFor(1);
            cluster.partition(0, 1);
            awaitSizes(cluster, 2, 2, 1);
            cluster.awaitRunning("counter").on(2);

            cluster.heal();

            awaitOneCluster(cluster);
            assertThat(memberId(cluster, 2)).isEqualTo(before);
            cluster.database().makeAvailable();
            cluster.awaitSettled();
            cluster.verify();
        }
    }

    @Test
    void minorityWithMoreMembersRejoinsTheMajority() {
        try (SupervisorCluster cluster = start(SupervisorCluster.builder().nodes(5))) {
            cluster.supervisor(3).close();
            cluster.supervisor(4).close();
            UUID before = memberId(cluster, 1);
            cluster.partition(0, 3, 4);
            awaitSizes(cluster, 3, 2, 2, 3, 3);
            await().until(() -> holdsLease(cluster.supervisor(1)) && !holdsLease(cluster.supervisor(0)));

            cluster.heal();

            awaitOneCluster(cluster);
            assertThat(memberId(cluster, 1)).isEqualTo(before);
        }
    }

    private static boolean holdsLease(DistributedSupervisor supervisor) {
        return supervisor.operations().local().lease().held();
    }

    private static SupervisorClusterBuilder withDatabase(int nodes) {
        return SupervisorCluster.builder().nodes(nodes).database(Duration.ofSeconds(30));
    }

    private static SupervisorCluster start(SupervisorClusterBuilder builder) {
        SupervisorCluster cluster =
                builder.childTypes(List.of(CounterChild.class)).start();
        cluster.supervisor(0).startChild(ChildSpec.of(CounterChild.class).name("counter"));
        return cluster;
    }

    private static void awaitOneCluster(SupervisorCluster cluster) {
        int size = cluster.nodes().size();
        awaitSizes(cluster, IntStream.range(0, size).map(node -> size).toArray());
    }

    /** Waits until each node sees this many members. */
    private static void awaitSizes(SupervisorCluster cluster, int... sizes) {
        await().atMost(MERGED)
                .untilAsserted(() -> assertThat(cluster.nodes().stream()
                                .mapToInt(node -> node.hazelcast()
                                        .getCluster()
                                        .getMembers()
                                        .size())
                                .toArray())
                        .containsExactly(sizes));
    }

    private static UUID memberId(SupervisorCluster cluster, int node) {
        return cluster.node(node).hazelcast().getCluster().getLocalMember().getUuid();
    }
}
