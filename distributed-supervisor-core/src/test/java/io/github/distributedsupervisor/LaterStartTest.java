package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.ChildInvocationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A child that starts again waits until the grid says that it runs.  */
class LaterStartTest {

    private static TestCluster cluster;

    @BeforeAll
    static void startTwoNodes() {
        cluster = TestCluster.of(2);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void restartedChildThatAnswersHasStatusRunning() {
        for (int i = 0; i < 100; i++) {
            ChildRef child = cluster.first().startChild(ChildSpec.of(CounterChild.class));
            assertThatThrownBy(() -> child.call("crash")).isInstanceOf(ChildInvocationException.class);

            child.call("count");

            assertThat(cluster.first().whereis(child.name()).orElseThrow().status())
                    .isEqualTo(ChildStatus.RUNNING);
        }
    }
}
