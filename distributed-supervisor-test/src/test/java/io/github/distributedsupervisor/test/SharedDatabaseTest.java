package io.github.distributedsupervisor.test;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.Queue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.exception.SupervisorException;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.operations.NodeRole;
import io.github.distributedsupervisor.operations.NodeRole.Kind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The test kit's database decides which nodes run children. */
@Tag("slow")
@SupervisorClusterTest(nodes = 2, childTypes = CounterChild.class, database = true, outageToleranceSeconds = 9)
class SharedDatabaseTest {

    private static final Duration PATIENCE = Duration.ofSeconds(45);

    private static RunningChild startCounter(SupervisorCluster cluster) {
        cluster.supervisor().startChild(ChildSpec.of(CounterChild.class).name("counter"));
        assertThat(cluster.supervisor().<Integer>call("counter", "count")).isOne();
        return cluster.awaitRunning("counter");
    }

    private static NodeRole role(ClusterNode node) {
        return node.supervisor().operations().role().orElseThrow();
    }

    private static List<Kind> kinds(SupervisorCluster cluster) {
        return cluster.nodes().stream().map(node -> role(node).kind()).toList();
    }

    @Test
    void survivorOfTwoTakesOver(SupervisorCluster cluster) {
        RunningChild counter = startCounter(cluster);

        cluster.kill(counter.node());

        cluster.awaitRunning("counter").notOn(counter.node());
    }

    @Test
    void oneSideOfAPartitionBecomesAStandby(SupervisorCluster cluster) {
        startCounter(cluster);

        cluster.partition(0);
        cluster.awaitSettled();

        assertThat(kinds(cluster)).containsExactlyInAnyOrder(Kind.ACTIVE, Kind.STANDBY);
        int standby = kinds(cluster).indexOf(Kind.STANDBY);
        assertThatThrownBy(() -> cluster.supervisor(standby).call("counter", "count"))
                .isInstanceOf(NodeUnavailableException.class);
    }

    @Test
    void pausedNodeIsReplacedAndComesBack(SupervisorCluster cluster) {
        RunningChild counter = startCounter(cluster);

        cluster.pause(counter.node());

        cluster.awaitRunning("counter").notOn(counter.node());
    }

    @Test
    void outageOfOneNodeStopsNothing(SupervisorCluster cluster) {
        RunningChild counter = startCounter(cluster);

        cluster.database().makeUnavailableFor(counter.node());

        await().until(() -> role(cluster.node(counter.node())).databaseProblem() != null);
        await().during(Duration.ofSeconds(11))
                .atMost(PATIENCE)
                .until(() -> kinds(cluster).equals(List.of(Kind.ACTIVE, Kind.ACTIVE)));
        assertThat(role(cluster.node(1 - counter.node())).databaseProblem()).isNull();
        assertThat(cluster.awaitRunning("counter").incarnation()).isEqualTo(counter.incarnation());
    }

    @Test
    void longOutageStopsChildrenUntilTheDatabaseIsBack(SupervisorCluster cluster) {
        startCounter(cluster);

        cluster.database().makeUnavailable();
        await().atMost(PATIENCE).until(() -> kinds(cluster).equals(List.of(Kind.CUT_OFF, Kind.CUT_OFF)));
        cluster.awaitSettled();
        cluster.database().makeAvailable();

        cluster.awaitSettled();
        assertThat(cluster.supervisor().<Integer>call("counter", "count")).isEqualTo(2);
    }

    @Test
    void childrenOutliveAllNodes(SupervisorCluster cluster) {
        startCounter(cluster);

        cluster.stop(0);
        cluster.stop(1);
        cluster.start();

        cluster.awaitRunning("counter");
        assertThat(cluster.supervisor().<Integer>call("counter", "count")).isEqualTo(2);
    }

    @Test
    @SupervisorClusterTest(nodes = 1, childTypes = CounterChild.class, database = true, outageToleranceSeconds = 600)
    void restartOfTheOnlyNodeDoesNotWaitForTheTolerance(SupervisorCluster cluster) {
        startCounter(cluster);

        cluster.kill(0);
        cluster.start(0);

        cluster.awaitRunning("counter");
    }

    @Test
    @SupervisorClusterTest(nodes = 1, childTypes = CounterChild.class)
    void clusterWithoutDatabaseSaysSo(SupervisorCluster cluster) {
        assertThatThrownBy(cluster::database).hasMessageContaining("database = true");
    }

    @Durable
    public static class Account implements Child, Stateful<Integer> {
        private int balance;

        @Override
        public Object onCall(Object message) {
            return ++balance;
        }

        @Override
        public Integer captureState() {
            return balance;
        }

        @Override
        public void restoreState(Integer state) {
            balance = state;
        }
    }

    @Test
    @SupervisorClusterTest(nodes = 2, childTypes = Account.class, database = true)
    void durableChildLeavesAHostWithoutTheDatabase(SupervisorCluster cluster) {
        cluster.supervisor().startChild(ChildSpec.of(Account.class).name("account"));
        assertThat(cluster.supervisor().<Integer>call("account", "add")).isOne();
        int host = cluster.awaitRunning("account").node();

        cluster.database().makeUnavailableFor(host);

        await().until(() -> cluster.supervisor(1 - host).localChildren().containsKey("account"));
        assertThat(cluster.supervisor(host).<Integer>call("account", "add")).isEqualTo(2);
        cluster.database().makeAvailable();
    }

    @Test
    @SupervisorClusterTest(nodes = 2, childTypes = Account.class, database = true)
    void splitLosesNoAnsweredCallOfADurableChild(SupervisorCluster cluster) {
        List<String> names = IntStream.range(0, 8).mapToObj(i -> "account-" + i).toList();
        names.forEach(name ->
                cluster.supervisor().startChild(ChildSpec.of(Account.class).name(name)));
        Queue<String> answers = new ConcurrentLinkedQueue<>();
        AtomicBoolean ended = new AtomicBoolean();
        for (ClusterNode node : cluster.nodes()) {
            for (String name : names) {
                new Thread(() -> callUntil(ended, node.supervisor(), name, answers)).start();
            }
        }
        try {
            for (Runnable fault : List.<Runnable>of(() -> {}, () -> cluster.partition(0), cluster::heal)) {
                fault.run();
                cluster.awaitSettled();
                int before = answers.size();
                await().until(() -> names.stream()
                        .allMatch(name -> answers.stream().skip(before).anyMatch(each -> each.startsWith(name))));
            }
        } finally {
            ended.set(true);
        }

        assertThat(List.copyOf(answers))
                .as("a lost call shows as a number that is answered twice")
                .doesNotHaveDuplicates();
    }

    private static void callUntil(
            AtomicBoolean ended, DistributedSupervisor supervisor, String name, Queue<String> answers) {
        while (!ended.get()) {
            try {
                answers.add(name + " " + supervisor.call(name, "add"));
            } catch (SupervisorException e) { // a call without an answer promises nothing
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }
}
