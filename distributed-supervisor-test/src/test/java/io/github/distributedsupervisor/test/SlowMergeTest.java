package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.partition.PartitionService;
import com.hazelcast.spi.merge.MergingValue;
import com.hazelcast.spi.merge.PassThroughMergePolicy;
import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.test.SplitMergeTest.Diary;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A member gets partitions as soon as it has joined, but runs no children until all its maps are merged. */
@Tag("slow")
@Timeout(300)
@SupervisorClusterTest(nodes = 5, childTypes = Diary.class, configurer = SlowMergeTest.WithSlowMap.class)
class SlowMergeTest {

    /** Hazelcast merges the maps in the order of a hash table, in which this name comes first. */
    private static final String MAP = "p";

    private static final int MERGING = 4;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final AtomicReference<Delay> DELAY = new AtomicReference<>();

    private SupervisorCluster cluster;

    private record Delay(String member, CompletableFuture<Void> begun, CompletableFuture<Void> end) {}

    static final class WithSlowMap implements ClusterConfigurer {
        @Override
        public void hazelcast(Config config, int node) {
            // enough for the merging member to get partitions from all others
            config.setProperty("hazelcast.partition.count", "101");
            config.getMapConfig(MAP).getMergePolicyConfig().setPolicy(SlowPolicy.class.getName());
        }

        @Override
        public void supervisor(DistributedSupervisorBuilder builder, int node) {
            builder.quorum(Quorum.majority());
        }
    }

    /** Holds up the member that sends its entries, as a lost request does. */
    public static final class SlowPolicy extends PassThroughMergePolicy<Object, MergingValue<Object>> {
        @Override
        public void writeData(ObjectDataOutput out) {
            Delay delay = DELAY.get();
            if (Thread.currentThread().getName().contains(delay.member() + ".cached.")) {
                delay.begun().complete(null);
                delay.end().join();
            }
        }
    }

    @Test
    void childrenStartAndFailOverWhileAnotherNodeMerges() {
        List<String> names = names("early-");
        names.forEach(this::start);
        cluster.awaitSettled();
        cluster.partition(MERGING);
        cluster.awaitSettled();
        Map<String, Integer> hosts = names.stream()
                .collect(Collectors.toMap(
                        name -> name, name -> cluster.awaitRunning(name).node()));
        Delay delay = delayMergeOf(MERGING);

        try {
            cluster.heal();
            await().atMost(PATIENCE).until(delay.begun()::isDone);
            await().atMost(PATIENCE)
                    .until(() -> names.stream().anyMatch(this::isOwnedByMergingNode)
                            && partitions().isClusterSafe());

            cluster.kill(names.stream()
                    .filter(this::isOwnedByMergingNode)
                    .map(hosts::get)
                    .filter(host -> host != 0)
                    .findFirst()
                    .orElseThrow());

            await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> names.forEach(this::assertAnswers));
            names("late-").forEach(this::start);
        } finally {
            delay.end().complete(null);
        }

        await().atMost(PATIENCE).until(() -> names.stream().anyMatch(this::runsOnMergedNode));
        cluster.awaitSettled();
        names.forEach(this::assertAnswers);
        names("late-").forEach(this::assertAnswers);
    }

    @Test
    void newestCheckpointsSurviveWhenTheirSideMergesUnevenly() {
        // of two equal sides without a lease, the one with the higher addresses joins the other
        List<Integer> nodes = IntStream.range(0, 5)
                .boxed()
                .sorted(Comparator.comparing(this::addressOf))
                .toList();
        int slow = nodes.get(2);
        int fast = nodes.get(3);
        List<String> names = names("diary-");
        names.forEach(this::start);
        cluster.awaitSettled();
        cluster.partition(nodes.get(0), nodes.get(1));
        cluster.awaitSettled();
        names.forEach(name -> write(fast, name, "in the split"));
        Delay delay = delayMergeOf(slow);
        awaitBackups(fast, 3);
        cluster.kill(nodes.get(4));
        awaitBackups(fast, 2);
        await().until(() -> IntStream.of(slow, fast)
                .noneMatch(node ->
                        cluster.supervisor(node).operations().local().lease().held()));

        try {
            cluster.heal();
            await().atMost(PATIENCE).until(delay.begun()::isDone);

            assertThatThrownBy(() -> cluster.supervisor(fast).call("unknown", "entries", Duration.ofSeconds(15)))
                    .isInstanceOf(ChildUnavailableException.class)
                    .hasMessageContaining("the cluster is merging after a split");
        } finally {
            delay.end().complete(null);
        }

        cluster.awaitSettled();
        assertThat(names)
                .allSatisfy(name -> assertThat(call(fast, name, "entries")).isEqualTo(List.of(name, "in the split")));
    }

    private Delay delayMergeOf(int node) {
        HazelcastInstance member = cluster.node(node).hazelcast();
        DELAY.set(new Delay(member.getName(), new CompletableFuture<>(), new CompletableFuture<>()));
        names("key-").forEach(key -> member.getMap(MAP).set(key, key));
        return DELAY.get();
    }

    private void awaitBackups(int node, int members) {
        HazelcastInstance member = cluster.node(node).hazelcast();
        await().atMost(PATIENCE)
                .until(() -> member.getCluster().getMembers().size() == members
                        && member.getPartitionService().isClusterSafe());
    }

    private String addressOf(int node) {
        return cluster.node(node)
                .hazelcast()
                .getCluster()
                .getLocalMember()
                .getAddress()
                .toString();
    }

    private static List<String> names(String prefix) {
        return IntStream.range(0, 60).mapToObj(i -> prefix + i).toList();
    }

    private void start(String name) {
        cluster.supervisor(0).startChild(ChildSpec.of(Diary.class).name(name));
        write(0, name, name);
    }

    private void write(int node, String name, String entry) {
        call(node, name, entry);
        call(node, name, "checkpoint");
    }

    private Object call(int node, String name, String message) {
        return cluster.supervisor(node).call(name, message, Duration.ofSeconds(10));
    }

    private void assertAnswers(String name) {
        assertThat(call(0, name, "entries")).isEqualTo(List.of(name));
    }

    private PartitionService partitions() {
        return cluster.node(0).hazelcast().getPartitionService();
    }

    private boolean isOwnedByMergingNode(String name) {
        return cluster.node(MERGING)
                .hazelcast()
                .getCluster()
                .getLocalMember()
                .equals(partitions().getPartition(name).getOwner());
    }

    private boolean runsOnMergedNode(String name) {
        return cluster.supervisor(MERGING)
                .whereis(name)
                .map(ChildInfo::node)
                .filter(SupervisorNode::local)
                .isPresent();
    }
}
