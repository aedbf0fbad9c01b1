package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** While the control thread of one node hangs, children start and fail over on the other nodes. */
@Tag("slow")
class HangingControlTest {

    private static final int COUNT = 20;

    private final CountDownLatch end = new CountDownLatch(1);
    private final TestCluster cluster = new TestCluster(builder -> builder.startTimeout(Duration.ofSeconds(30)));
    private TestCluster.Node hanging;

    @BeforeEach
    void start() {
        Machine machine = new Machine(cluster.clock(() -> 0));
        hanging = cluster.add(machine);
        cluster.add();
        cluster.add();
        await().until(cluster::partitionsSpread);
        other().startChildren(List.of(ChildSpec.of(CounterChild.class)
                .name("counter-0")
                .preferredNode(hanging.self().name())));
        for (int i = 1; i < COUNT; i++) {
            other().startChild(ChildSpec.of(CounterChild.class).name("counter-" + i));
        }
        cluster.letChildrenRunWell();
        machine.hangControl(end);
    }

    @AfterEach
    void stop() {
        end.countDown();
        cluster.close();
    }

    private DistributedSupervisor other() {
        return cluster.nodes.get(1).supervisor();
    }

    private boolean eachRunsOnce() {
        Set<String> seen = new HashSet<>();
        return cluster.nodes.stream()
                        .allMatch(node -> node.supervisor().localChildren().keySet().stream()
                                .allMatch(seen::add))
                && seen.equals(cluster.children().keySet())
                && cluster.allRunning();
    }

    @Test
    void childPreferringHangingNodeStartsElsewhere() {
        other().startChild(ChildSpec.of(CounterChild.class)
                .name("late")
                .preferredNode(hanging.self().name()));

        ChildInfo late = other().whereis("late").orElseThrow();
        assertThat(late.node()).isNotNull();
        assertThat(late.node().id()).isNotEqualTo(hanging.id());
        end.countDown();
        await().during(Duration.ofSeconds(3)).until(this::eachRunsOnce);
    }

    @Test
    void hangingNodeCanStartChildrenElsewhere() {
        hanging.supervisor().startChild(ChildSpec.of(CounterChild.class).name("late"));

        assertThat(other().<Long>call("late", "count")).isZero();
        assertThat(other().<Long>call("counter-0", "count")).isZero();
    }

    @Test
    void failedOverChildrenRunOnceAfterResume() {
        cluster.nodes.remove(2).crash();
        await().until(cluster::allRunning);

        end.countDown();

        await().during(Duration.ofSeconds(3)).until(this::eachRunsOnce);
        assertThat(cluster.children()).hasSize(COUNT);
    }
}
