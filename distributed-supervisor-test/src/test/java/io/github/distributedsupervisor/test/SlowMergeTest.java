package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.partition.PartitionService;
import com.hazelcast.spi.merge.MergingValue;
import com.hazelcast.spi.merge.PassThroughMergePolicy;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.test.SplitMergeTest.Diary;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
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

    private static final String MAP = "of-the-application";
    private static final int MERGING = 4;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final CompletableFuture<Void> MERGE_BEGUN = new CompletableFuture<>();
    private static final CompletableFuture<Void> MERGE_MAY_END = new CompletableFuture<>();

    private SupervisorCluster cluster;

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
            if (Thread.currentThread().getName().contains(".cached.")) {
                MERGE_BEGUN.complete(null);
                MERGE_MAY_END.join();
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
        names.forEach(name -> cluster.node(MERGING).hazelcast().getMap(MAP).set(name, name));

        try {
            cluster.heal();
            await().atMost(PATIENCE).until(MERGE_BEGUN::isDone);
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
            MERGE_MAY_END.complete(null);
        }

        await().atMost(PATIENCE).until(() -> names.stream().anyMatch(this::runsOnMergedNode));
        cluster.awaitSettled();
        names.forEach(this::assertAnswers);
        names("late-").forEach(this::assertAnswers);
    }

    private static List<String> names(String prefix) {
        return IntStream.range(0, 60).mapToObj(i -> prefix + i).toList();
    }

    private void start(String name) {
        cluster.supervisor(0).startChild(ChildSpec.of(Diary.class).name(name));
        cluster.supervisor(0).call(name, name, Duration.ofSeconds(10));
        cluster.supervisor(0).call(name, "checkpoint", Duration.ofSeconds(10));
    }

    private void assertAnswers(String name) {
        Object entries = cluster.supervisor(0).call(name, "entries", Duration.ofSeconds(10));
        assertThat(entries).isEqualTo(List.of(name));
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
                .filter(child -> child.node().local())
                .isPresent();
    }
}
