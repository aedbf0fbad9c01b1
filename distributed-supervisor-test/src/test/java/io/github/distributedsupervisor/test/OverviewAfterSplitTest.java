package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.StartResult;
import io.github.distributedsupervisor.operations.SupervisorOverview;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The overview is right after a node was cut off while it wrote the records of its children. */
@Tag("slow")
@Timeout(180)
class OverviewAfterSplitTest {

    private static final int CHILDREN = 60;

    @Test
    void countsEachChildOnceAfterSplit() {
        try (SupervisorCluster cluster = SupervisorCluster.builder()
                .nodes(3)
                .childTypes(List.of(CounterChild.class))
                .start()) {
            List<StartResult> started = cluster.supervisor(0)
                    .startChildren(IntStream.range(0, CHILDREN)
                            .mapToObj(i -> ChildSpec.of(CounterChild.class).name("c-" + i))
                            .toList());
            assertThat(started).hasSize(CHILDREN).allMatch(each -> each.failure() == null);
            Collection<ChildInfo> cutOff = cluster.supervisor(0).localChildren().values();
            cluster.partition(0); // the writes of the restarts then wait for their backups
            cutOff.forEach(child -> cluster.supervisor(0).callAsync(child.name(), "crash"));
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> cluster.supervisor(0).localChildren().isEmpty());

            cluster.heal();
            cluster.awaitSettled();

            await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
                for (int node = 0; node < 3; node++) {
                    SupervisorOverview overview =
                            cluster.supervisor(node).operations().overview();
                    assertThat(overview.unreachable()).isEmpty();
                    assertThat(overview.children().byStatus())
                            .containsOnly(Map.entry(ChildStatus.RUNNING, (long) CHILDREN));
                }
            });
        }
    }
}
