package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.TimeLimits;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Nodes that return after a pause or a network partition rejoin the active ones, whose children keep running. Hazelcast
 * alone would merge the smaller side into the larger one, or else the higher address into the lower one.
 */
class DatabaseReturnIT {

    @Test
    void olderAndYoungerNodeReturnFromAPauseAlsoBesideAClient() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("return-from-pause", 3)) {
            cluster.start(0);
            cluster.start(1);
            begin(cluster, 0, 1);
            assertThat(cluster.node(0).ask("member")).containsEntry("oldest", 1L);
            pause(cluster, 0);
            assertThat(cluster.node(0).ask("member")).containsEntry("oldest", 0L);
            pause(cluster, 0);

            cluster.startWith(2, "role=client");
            cluster.node(2).ask("commit-all 1");
            pause(cluster, 1);
            pause(cluster, 0);
            // the client now decides for the active side, and has a higher address than both nodes
            assertThat(cluster.node(2).ask("member")).containsEntry("oldest", 1L);
            pause(cluster, 1);

            cluster.processes.stop(2);
            cluster.judge(5);
        }
    }

    @Test
    void twoNodesReturnFromAPartitionToTheOneThatKeptTheDatabase() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("return-from-partition", 3)) {
            cluster.start(0, 1, 2);
            begin(cluster, 0, 1, 2);
            long began = System.nanoTime();
            cluster.network.cutOffDatabase(0, 1);
            cluster.network.split(0, 1);
            cluster.awaitAllRunningOn(2);

            cluster.network.heal();

            awaitWhole(cluster, "merge after the partition", 0, 1, 2);
            assertThat(cluster.statesOn(2).stoppedAfter(began)).isEmpty();
            cluster.judge(1);
        }
    }

    @Test
    void splitEndsBesideANodeOfTheLastRelease() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("return-beside-last-release", 2)) {
            cluster.useLastRelease();
            cluster.start(0);
            cluster.useTheBuild();
            cluster.start(1);
            begin(cluster, 0, 1);

            pause(cluster, 1);
            pause(cluster, 0);

            cluster.judge(2);
        }
    }

    private static void begin(DatabaseCluster cluster, int... nodes) throws InterruptedException {
        cluster.awaitActive(nodes);
        cluster.startChildren(nodes[0]);
        cluster.load(nodes);
        cluster.awaitSpreadOver(nodes);
    }

    private static void pause(DatabaseCluster cluster, int victim) throws Exception {
        long began = System.nanoTime();
        pauseAndResume(cluster, victim);
        assertThat(cluster.statesOn(1 - victim).stoppedAfter(began))
                .as("children that node %d has stopped", 1 - victim)
                .isEmpty();
    }

    private static void pauseAndResume(DatabaseCluster cluster, int victim) throws Exception {
        cluster.processes.pause(victim);
        cluster.awaitAllRunningOn(1 - victim);
        cluster.processes.resume(victim);
        awaitWhole(cluster, "merge after the pause of node " + victim, 0, 1);
    }

    private static void awaitWhole(DatabaseCluster cluster, String what, int... nodes) {
        long since = System.nanoTime();
        cluster.awaitAllRunningOn(nodes);
        TimeLimits.check(what, Duration.ofNanos(System.nanoTime() - since), Scenario.WHOLE_AGAIN);
        cluster.awaitSpreadOver(nodes);
    }
}
