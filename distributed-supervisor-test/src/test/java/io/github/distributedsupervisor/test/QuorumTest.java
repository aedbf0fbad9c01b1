package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.SupervisorException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** On three machines, a child never has two instances at once, not even during a network split. */
@Timeout(180)
@SupervisorClusterTest(
        childTypes = {CounterChild.class, SplitMergeTest.Diary.class},
        configurer = QuorumTest.OwnMachines.class)
@Tag("slow")
class QuorumTest {

    private static final List<String> NAMES =
            IntStream.range(0, 24).mapToObj(i -> "counter-" + i).toList();

    private SupervisorCluster cluster;

    /** No node sees the lock file of another, so a killed one counts as lost. */
    static final class OwnMachines implements ClusterConfigurer {
        @Override
        public void supervisor(DistributedSupervisorBuilder supervisor, int node) {
            supervisor.lockDirectory(Path.of("target", "locks", "node-" + node)).startTimeout(Duration.ofSeconds(20));
        }
    }

    @Test
    void onlyLargerSideRunsChildrenDuringSplit() {
        startAll();

        cluster.partition(0);

        awaitAllOutsideOf(0);
        cluster.awaitSettled();
        assertThat(cluster.supervisor(0).localChildren()).isEmpty();
        cluster.heal();
        cluster.awaitSettled();
    }

    @Test
    void childrenOfKilledNodeMoveToOthers() {
        startAll();

        cluster.kill(1);

        awaitAllOutsideOf(1);
    }

    @Test
    void childrenStopBelowQuorumAndReturnWithIt() {
        killAllButOne();

        assertThatThrownBy(() -> cluster.supervisor(2)
                        .startChildAsync(ChildSpec.of(CounterChild.class).name("late"))
                        .join())
                .hasCauseInstanceOf(ChildUnavailableException.class);
        assertThatThrownBy(() -> cluster.supervisor(2).call("nobody", "count", Duration.ofMillis(500)))
                .as("whom it cannot look for")
                .isInstanceOf(ChildUnavailableException.class);
        cluster.start(1);
        awaitAllOutsideOf(0);
    }

    @Test
    void acceptingLostNodesStartsChildrenAgain() {
        killAllButOne();

        assertThat(cluster.supervisor(2).operations().acceptLostNodes()).isEqualTo(2);

        awaitAllOutsideOf(0, 1);
    }

    @Test
    void nodesThatLeaveNormallyReduceTheQuorum() {
        startAll();

        cluster.stop(0);
        cluster.stop(1);

        awaitAllOutsideOf(0, 1);
    }

    @Test
    void childrenOfPausedNodeMoveToOthers() {
        startAll();

        cluster.pause(0);
        awaitAllOutsideOf(0);
        cluster.resume(0);

        cluster.awaitSettled();
    }

    @Test
    void cutOffNodeDoesNotFindTerminatedChildren() {
        startAll();
        Set<String> elsewhere = new HashSet<>(NAMES);
        elsewhere.removeAll(cluster.supervisor(0).localChildren().keySet());
        cluster.partition(0);
        elsewhere.forEach(name -> cluster.supervisor(1).terminateChild(name));

        List<CompletableFuture<ChildRef>> found = elsewhere.stream()
                .map(name -> cluster.supervisor(0).getOrStartAsync(name, ChildSpec.of(CounterChild.class)))
                .toList();
        cluster.heal();

        found.forEach(CompletableFuture::join);
        cluster.awaitSettled();
        assertThat(cluster.supervisor(1).children()).containsOnlyKeys(NAMES);
    }

    @Test
    void cutOffNodeConfirmsNoPauseOfSchedules() {
        String name = nameOfFirstNode();
        cluster.supervisor(0)
                .startChild(ChildSpec.of(CounterChild.class)
                        .name(name)
                        .schedule("daily", Schedule.every(Duration.ofDays(1))));
        cluster.awaitSettled();

        cluster.partition(0);

        assertThatThrownBy(() -> cluster.supervisor(0).operations().pauseSchedules(name))
                .isInstanceOf(SupervisorException.class);
    }

    @Test
    void newChildGetsNoStateOfTerminatedNamesake() {
        String name = nameOfFirstNode();
        ChildSpec spec = ChildSpec.of(SplitMergeTest.Diary.class).name(name);
        cluster.supervisor(0).startChild(spec).call("of the namesake");
        cluster.partition(0);
        cluster.awaitRunning(name).notOn(0);
        cluster.supervisor(1).terminateChild(name);
        cluster.supervisor(1).startChild(spec);

        cluster.heal();
        cluster.awaitSettled();

        await().during(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(SplitMergeTest.MERGES).noneMatch(merge -> merge.contains("namesake")));
    }

    private String nameOfFirstNode() {
        return IntStream.range(0, 1_000)
                .mapToObj(i -> "first-" + i)
                .filter(cluster.supervisor(0)::isMine)
                .findFirst()
                .orElseThrow();
    }

    /** Kills one node after the other. The last one then has all children, and must stop them. */
    private void killAllButOne() {
        startAll();
        cluster.kill(0);
        awaitAllOutsideOf(0);
        cluster.kill(1);
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(
                        () -> assertThat(cluster.supervisor(2).localChildren()).isEmpty());
    }

    private void startAll() {
        NAMES.forEach(name -> cluster.supervisor(0)
                .startChild(ChildSpec.of(CounterChild.class).name(name)));
    }

    private void awaitAllOutsideOf(Integer... nodes) {
        for (String name : NAMES) {
            assertThat(nodes)
                    .doesNotContain(cluster.awaitRunning(name).notOn(nodes[0]).node());
        }
    }
}
