package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** A child wakes by one change of its row, which says at once that it runs. */
@SupervisorClusterTest(nodes = 2, childTypes = WakingTest.Visits.class, database = true)
class WakingTest {

    private static volatile CountDownLatch mayStart = new CountDownLatch(0);

    @Durable
    @SupervisedChild("visits")
    public static final class Visits implements Child, Stateful<Integer> {

        private ChildContext context;
        private int starts;

        @Override
        public void onStart(ChildContext started) throws InterruptedException {
            context = started;
            mayStart.await();
            starts += context.name().equals("visits") ? 1 : 0;
        }

        @Override
        public Object onCall(Object message) {
            return message.equals("checkpoint") ? context.checkpoint().isStored() : (Object) starts;
        }

        @Override
        public Integer captureState() {
            return starts;
        }

        @Override
        public void restoreState(Integer state) {
            starts = state;
        }
    }

    private static void awaitStatus(DistributedSupervisor supervisor, ChildStatus status) {
        await().until(() -> supervisor.whereis("visits").orElseThrow().status(), status::equals);
    }

    private static ChildRef asleep(DistributedSupervisor supervisor) {
        ChildRef child =
                supervisor.startChild(ChildSpec.of(Visits.class).name("visits").passivateAfter(Duration.ofSeconds(1)));
        awaitStatus(supervisor, ChildStatus.PASSIVE);
        return child;
    }

    @Test
    void slowStartIsShownOnEachNode(SupervisorCluster cluster) {
        ChildRef child = asleep(cluster.supervisor(0));
        mayStart = new CountDownLatch(1);
        CompletableFuture<Object> answer = child.timeout(Duration.ofMinutes(1)).callAsync("read");
        try {
            awaitStatus(cluster.supervisor(0), ChildStatus.STARTING);
            awaitStatus(cluster.supervisor(1), ChildStatus.STARTING);
        } finally {
            mayStart.countDown();
        }

        assertThat(answer.join()).isEqualTo(2);
        awaitStatus(cluster.supervisor(1), ChildStatus.PASSIVE);
    }

    @Test
    void changeOfOnStartIsSavedBeforeAReadTellsOfIt(SupervisorCluster cluster) {
        Object starts = asleep(cluster.supervisor(0)).call("read");
        int host = cluster.awaitRunning("visits").node();
        cluster.kill(host);

        assertThat(starts).isEqualTo(2);
        assertThat((Integer) cluster.supervisor(1 - host)
                        .ref("visits")
                        .timeout(Duration.ofMinutes(1))
                        .call("read"))
                .isEqualTo(3);
    }

    @Test
    void checkpointOfAnUnchangedChildIsStored(SupervisorCluster cluster) {
        ChildRef child = cluster.supervisor()
                .startChild(ChildSpec.of(Visits.class).name("idle").passivateAfter(Duration.ofMillis(200)));
        await().until(() -> cluster.supervisor().whereis("idle").orElseThrow().status(), ChildStatus.PASSIVE::equals);

        assertThat((Boolean) child.call("checkpoint")).isTrue();
    }
}
