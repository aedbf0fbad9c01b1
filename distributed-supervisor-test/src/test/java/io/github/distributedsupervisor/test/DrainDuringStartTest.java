package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node drains and is cut off while the coordinator still saves the start of children there. */
@Timeout(180)
@Tag("slow")
class DrainDuringStartTest {

    private final MoodyStore coordinatorsStore = new MoodyStore();

    private final class MajorityAndStore implements ClusterConfigurer {
        @Override
        public void supervisor(DistributedSupervisorBuilder supervisor, int node) {
            new QuorumTest.Majority().supervisor(supervisor, node);
            supervisor.store(node == 0 ? coordinatorsStore : new MoodyStore(coordinatorsStore));
        }
    }

    @Test
    void childrenStartOnOneSideOnly() {
        CompletableFuture<Boolean> drained = new CompletableFuture<>();
        try (SupervisorCluster cluster = SupervisorCluster.builder()
                .nodes(3)
                .childTypes(List.of(CounterChild.class))
                .allowOverlapWhilePartitioned(false)
                .configurer(new MajorityAndStore())
                .start()) {
            DistributedSupervisor coordinator = cluster.supervisor(0);
            List<String> names = IntStream.range(0, 100)
                    .mapToObj(i -> "slow-" + i)
                    .filter(coordinator::isMine)
                    .limit(8)
                    .toList();
            coordinator.startChild(ChildSpec.of(CounterChild.class).name("first")); // waits until the store is read
            coordinatorsStore.holdSavesUntil(drained);
            String leaving = cluster.node(2).name();
            List<CompletableFuture<ChildRef>> starts = names.stream()
                    .map(name -> coordinator.startChildAsync(
                            ChildSpec.of(CounterChild.class).name(name).preferredNode(leaving)))
                    .toList();
            await().until(coordinatorsStore::holdsSave);

            assertThat(cluster.supervisor(2).drain(Duration.ofSeconds(10))).isTrue();
            drained.complete(true);
            starts.forEach(CompletableFuture::join);
            cluster.partition(2);

            names.forEach(name -> cluster.awaitRunning(name).notOn(2));
            assertThat(cluster.supervisor(2).localChildren()).isEmpty();
            cluster.verifyWhatRan();
        } finally {
            drained.complete(true);
        }
    }
}
