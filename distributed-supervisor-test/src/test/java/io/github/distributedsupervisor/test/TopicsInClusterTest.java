package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Topic;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.operations.NodeRole;
import io.github.distributedsupervisor.operations.TopicStatistics;
import io.github.distributedsupervisor.test.ProbedTopicsTest.DurableMeter;
import io.github.distributedsupervisor.test.ProbedTopicsTest.Meter;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Topics on real members. */
@Timeout(240)
class TopicsInClusterTest {

    private static final String MISSED = "missed";

    record Reading(int publisher, int number) {}

    private static SupervisorClusterBuilder cluster(int nodes) {
        return SupervisorCluster.builder().nodes(nodes).childTypes(List.of(DurableMeter.class));
    }

    private static Topic<Integer> readings(SupervisorCluster cluster, int node) {
        return cluster.supervisor(node).topic("readings", Integer.class);
    }

    private static Queue<Object> listen(Topic<?> topic) {
        Queue<Object> heard = new ConcurrentLinkedQueue<>();
        topic.subscribe(heard::add, () -> heard.add(MISSED));
        return heard;
    }

    private static List<Integer> upTo(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    @Test
    void allSubscribersGetEachPublishersOrderBesideOneThatHangs() {
        try (SupervisorCluster cluster = cluster(2).start()) {
            List<Topic<Reading>> topics = cluster.nodes().stream()
                    .map(node -> node.supervisor().topic("all", Reading.class))
                    .toList();
            CompletableFuture<Void> released = new CompletableFuture<>();
            Set<String> threads = ConcurrentHashMap.newKeySet();
            topics.get(1).subscribe(reading -> released.join());
            topics.get(1)
                    .subscribe(reading -> threads.add(Thread.currentThread().getName()));
            List<Queue<Object>> subscribers =
                    topics.stream().map(TopicsInClusterTest::listen).toList();

            upTo(4).forEach(publisher -> new Thread(() ->
                            upTo(1_000).forEach(i -> topics.get(publisher % 2).publish(new Reading(publisher, i))))
                    .start());

            await().until(() -> subscribers.stream().allMatch(heard -> heard.size() == 4_000));
            released.complete(null);
            for (Queue<Object> heard : subscribers) {
                assertThat(heard.stream()
                                .map(Reading.class::cast)
                                .collect(Collectors.groupingBy(
                                        Reading::publisher, Collectors.mapping(Reading::number, Collectors.toList())))
                                .values())
                        .containsOnly(upTo(1_000));
            }
            assertThat(threads).isNotEmpty().allMatch(name -> name.matches("supervisor-.*-topic-\\d+"));
            await().untilAsserted(() -> assertThat(
                            cluster.supervisor(0).operations().topics().values())
                    .extracting(TopicStatistics::subscribers)
                    .containsExactlyInAnyOrder(1, 3));

            largestMessageArrives(cluster);
            durableChildHearsAndPublishesInOrder(cluster);
            movingChildKeepsItsOrder(cluster);
        }
    }

    private static void movingChildKeepsItsOrder(SupervisorCluster cluster) {
        Queue<Object> heard = listen(readings(cluster, 0));
        DistributedSupervisor caller = cluster.supervisor(0);

        for (int i = 0; i < 100; i++) {
            caller.child("meter", Meter.class).read(i);
            if (i % 25 == 0) {
                caller.operations()
                        .move(
                                "meter",
                                cluster.supervisor(i % 2).operations().local().node());
            }
        }

        await().until(() -> heard.contains(99));
        assertThat(heard).filteredOn(Integer.class::isInstance).containsExactlyElementsOf(upTo(100));
    }

    private static void largestMessageArrives(SupervisorCluster cluster) {
        Queue<Object> heard = listen(cluster.supervisor(1).topic("large", byte[].class));

        cluster.supervisor(0).topic("large", byte[].class).publish(new byte[(1 << 20) - 32]);

        await().until(() -> heard.peek() instanceof byte[]);
    }

    private static void durableChildHearsAndPublishesInOrder(SupervisorCluster cluster) {
        DistributedSupervisor host = cluster.supervisor(1);
        host.startChild(
                ChildSpec.of(DurableMeter.class).name("meter"),
                host.operations().local().node());
        Queue<Object> heard = listen(readings(cluster, 0));

        upTo(200).forEach(cluster.supervisor(0).topic("resets", Integer.class)::publish);

        await().until(() -> heard.size() == 200);
        assertThat(heard).containsExactlyElementsOf(upTo(200));
        assertThat(host.child("meter", Meter.class).last()).isEqualTo(199);
    }

    @Test
    @Tag("slow")
    void outageAndDeploymentLoseNothingButAKillIsReported() {
        try (SupervisorCluster cluster =
                cluster(2).database(Duration.ofMinutes(2)).start()) {
            cluster.database().makeUnavailable();
            Queue<Object> heard = listen(readings(cluster, 0));
            readings(cluster, 1).publish(0);
            await().until(() -> heard.contains(0));
            cluster.database().makeAvailable();

            Topic<Integer> ofLeaving = readings(cluster, 1);
            IntStream.range(1, 2_000).forEach(ofLeaving::publish);
            cluster.stop(1);
            cluster.start(1);
            readings(cluster, 1).publish(2_000);
            await().until(() -> heard.contains(2_000));
            cluster.awaitSettled();
            assertThat(heard).containsExactlyElementsOf(upTo(2_001));

            cluster.kill(1);
            await().until(() -> heard.contains(MISSED));
        }
    }

    @Test
    @Tag("slow")
    void splitIsReportedOnBothSidesAndAgainAfterTheMerge() {
        try (SupervisorCluster cluster =
                cluster(2).database(Duration.ofSeconds(30)).start()) {
            List<Queue<Object>> heard = List.of(listen(readings(cluster, 0)), listen(readings(cluster, 1)));

            cluster.partition(0);
            await().until(() -> heard.stream().allMatch(each -> each.contains(MISSED)));
            cluster.awaitSettled();
            int standby =
                    cluster.supervisor(0).operations().role().orElseThrow().kind() == NodeRole.Kind.ACTIVE ? 1 : 0;
            await().untilAsserted(() -> assertThatThrownBy(
                            () -> readings(cluster, standby).publish(0))
                    .isInstanceOf(NodeUnavailableException.class)
                    .hasMessageContaining("cannot reach the active nodes"));
            Queue<Object> onStandby = listen(readings(cluster, standby));
            await().until(() -> onStandby.contains(MISSED));
            readings(cluster, 1 - standby).publish(1);
            await().pollDelay(Duration.ofSeconds(2)).until(() -> true); // until the last report of the split
            onStandby.clear();

            cluster.heal();
            await().atMost(Duration.ofSeconds(90)).until(() -> onStandby.contains(MISSED));
            cluster.awaitSettled();
            readings(cluster, 1 - standby).publish(2);
            readings(cluster, standby).publish(3);

            await().until(() -> heard.stream().allMatch(each -> each.containsAll(List.of(2, 3))));
            assertThat(heard.get(standby)).doesNotContain(1);
        }
    }
}
