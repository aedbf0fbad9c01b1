package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.operations.NodeRole.Kind;
import java.time.Duration;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Nodes that know no address but that of the database come and go. */
class DatabaseScalingIT {

    private static final Duration TOLERANCE = Duration.ofSeconds(15);

    /** Hazelcast assigns partitions by chance. Of 100 children, one of five nodes too often gets less than half its share. */
    private static final int CHILDREN_OF_FIVE = 500;

    @Test
    void scalesToZeroAndBackWithNewAddresses() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("scaling", 7, CHILDREN_OF_FIVE)) {
            cluster.start(0);
            cluster.awaitActive(0);
            cluster.startChildren(0);
            cluster.load(0);

            long began = System.nanoTime();
            cluster.start(1, 2, 3, 4);
            cluster.awaitSpreadOver(0, 1, 2, 3, 4);
            cluster.load(3, 4);
            cluster.awaySince(began, "from 1 to 5");

            began = System.nanoTime();
            cluster.processes.stop(0, 1, 2);
            cluster.awaitAllRunningOn(3, 4);
            cluster.awaySince(began, "from 5 to 2");

            cluster.processes.stop(3, 4);
            cluster.start(5, 6);
            long ready = System.nanoTime();
            cluster.awaitAllRunningOn(5, 6);
            TimeLimits.check(
                    "from 0 to 2, after the applications have started",
                    Duration.ofNanos(System.nanoTime() - ready),
                    Duration.ofSeconds(10));

            cluster.judge(1);
            assertThat(cluster.states().statesNotKept()).isEmpty();
        }
    }

    @Test
    void oneOfFiveThatStartedAtOnceOutlivesTheOthers() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("four-of-five", 5, CHILDREN_OF_FIVE)) {
            cluster.start(0, 1, 2, 3, 4);
            long ready = System.nanoTime();
            cluster.awaitActive(0, 1, 2, 3, 4);
            TimeLimits.check(
                    "until five new nodes are active",
                    Duration.ofNanos(System.nanoTime() - ready),
                    Scenario.WHOLE_AGAIN);
            cluster.startChildren(0);
            cluster.load(0, 1, 2, 3, 4);
            cluster.awaitSpreadOver(0, 1, 2, 3, 4);
            cluster.commitAll(0);

            int survivor = new Random(Scenario.SEED).nextInt(5);
            long began = System.nanoTime();
            IntStream.range(0, 5)
                    .filter(index -> index != survivor)
                    .parallel()
                    .mapToObj(cluster::node)
                    .forEach(NodeProcess::kill);
            cluster.awaitAllRunningOn(survivor);
            cluster.awaySince(began, "four killed");
            cluster.judge(1);
        }
    }

    @Test
    void allChildrenReturnWithTheirStatesAfterAllNodesWereKilled() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("all-killed", 3)) {
            cluster.tolerate(TOLERANCE);
            cluster.start(0, 1, 2);
            cluster.awaitActive(0, 1, 2);
            cluster.startChildren(0);
            cluster.load(0, 1, 2);
            cluster.awaitSpreadOver(0, 1, 2);

            long began = System.nanoTime();
            IntStream.range(0, 3).parallel().mapToObj(cluster::node).forEach(NodeProcess::kill);
            cluster.start(0, 1, 2);
            cluster.awaitAllRunningOn(0, 1, 2);
            cluster.awaySince(began, "all killed");
            cluster.judge(1);
        }
    }

    @Test
    void processThatReachesOnlyTheDatabaseWaitsUntilTheActiveNodeIsDead() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("isolated", 2)) {
            cluster.tolerate(TOLERANCE);
            cluster.network.split(1);
            cluster.start(0);
            cluster.awaitActive(0);
            cluster.startChildren(0);
            cluster.load(0);

            long began = System.nanoTime();
            cluster.start(1);
            cluster.assertStay(Kind.STANDBY, TOLERANCE.plus(DatabaseCluster.LEASE), 1);
            assertThat(cluster.role(1)).containsEntry("local", 0L);
            assertThat(cluster.node(1).ask("try-call " + CounterChild.nameOf(0)))
                    .containsEntry("refused", 1L);
            assertThat(cluster.states().stoppedAfter(began)).isEmpty();

            cluster.node(0).kill();
            cluster.awaitAllRunningOn(1);
            assertThat(cluster.awaySince(began, "kill of the active node")).isGreaterThan(TOLERANCE);
            cluster.judge(1);
        }
    }

    /** The new process finds the lock of the old one, so it does not wait for the tolerance of two minutes. */
    @Test
    void onlyNodeRestartsQuicklyOnItsMachine() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("quick-restart", 1)) {
            cluster.start(0);
            cluster.awaitActive(0);
            cluster.startChildren(0);

            long began = System.nanoTime();
            cluster.node(0).kill();
            cluster.start(0);
            long ready = System.nanoTime();
            cluster.awaitAllRunningOn(0);
            Duration waited = Duration.ofNanos(System.nanoTime() - ready);
            assertThat(cluster.awaySince(began, "kill and restart")).isLessThan(DatabaseCluster.DEFAULT_TOLERANCE);
            cluster.judge(1);
            TimeLimits.check(
                    "until all children run, after the application has started", waited, Duration.ofSeconds(10));
        }
    }
}
