package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import io.github.distributedsupervisor.ChildSpec;
import java.time.Duration;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A paused node stops its children when it continues, because the others have taken them over. */
@Timeout(180)
@SupervisorClusterTest(childTypes = CounterChild.class, configurer = PausedNodeTest.LateMerge.class)
@Tag("slow")
class PausedNodeTest {

    private static final int CHILDREN = 24;

    private SupervisorCluster cluster;

    /** Delays the merge, so that it cannot be the reason why children stop. */
    static final class LateMerge implements ClusterConfigurer {
        @Override
        public void hazelcast(Config config, int node) {
            config.setProperty("hazelcast.merge.first.run.delay.seconds", "35");
            // on a busy machine, a node that is not paused can be silent for 5 s, the default of the test kit
            config.setProperty("hazelcast.max.no.heartbeat.seconds", "10");
        }
    }

    @Test
    void stopsChildrenWhenOthersRemovedIt() {
        startAll();
        UUID before = memberId(0);
        cluster.pause(0);
        for (int i = 0; i < CHILDREN; i++) {
            cluster.awaitRunning("counter-" + i).notOn(0);
        }

        cluster.resume(0);

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(
                        () -> assertThat(cluster.supervisor(0).localChildren().keySet())
                                .isEmpty());
        // a merge would have given it another id
        assertThat(memberId(0)).as("stopped before it was merged").isEqualTo(before);
    }

    @Test
    void continuesWhenTheOthersHaveDied() {
        startAll();
        cluster.kill(1);
        cluster.kill(2);

        for (int i = 0; i < CHILDREN; i++) {
            cluster.awaitRunning("counter-" + i).notOn(1);
        }
    }

    private UUID memberId(int node) {
        return cluster.node(node).hazelcast().getCluster().getLocalMember().getUuid();
    }

    private void startAll() {
        IntStream.range(0, CHILDREN)
                .forEach(i -> cluster.supervisor(0)
                        .startChild(ChildSpec.of(CounterChild.class).name("counter-" + i)));
    }
}
