package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/**
 * The last release could keep its children in memory, and only copies in the database. This build does not start beside
 * such a node. After that node has stopped, it opens all children without the help of an operator.
 */
class DatabaseOldSetUpsIT {

    @Test
    void recordsInMemory() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("old-records-in-memory", 2)) {
            startOldNode(cluster, "cluster.type=database");

            replaceOldNode(cluster, "cluster.interface=auto");
        }
    }

    /** No list of active nodes tells of the old node, so the new one looks for it among the old members. */
    @Test
    void storeWithoutAList() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("old-store", 2)) {
            String members = "cluster.members=" + String.join(",", cluster.network.addresses());
            startOldNode(cluster, members);

            replaceOldNode(cluster, "cluster.interface=auto", "cluster.type=database", members);
        }
    }

    private static void startOldNode(DatabaseCluster cluster, String discovery) throws Exception {
        cluster.useLastRelease();
        cluster.startWith(
                0,
                discovery,
                "cluster.name=shop",
                "cluster.interface=" + cluster.network.address(0),
                "store.type=jdbc",
                "store.initialize-schema=always");
        assertThat(cluster.node(0).ask("build")).containsEntry("released", 1L);
        cluster.processes.awaitStatus(0, status -> status.get("nodes") == 1);
        cluster.startChildren(0);
        cluster.load(0);
    }

    private static void replaceOldNode(DatabaseCluster cluster, String... settings) throws Exception {
        cluster.useTheBuild();
        long began = System.nanoTime();
        assertThatThrownBy(() -> cluster.startWith(1, settings)).hasMessageContaining("with end");
        assertThat(cluster.logOf(1)).containsIgnoringCase("stop all");
        assertThat(cluster.isMarked()).isFalse();
        assertThat(cluster.states().stoppedAfter(began)).isEmpty();
        cluster.commitAll(0);

        cluster.processes.stop(0);
        cluster.startWith(1, settings);

        cluster.awaitAllRunningOn(1);
        cluster.judge(1).assertOneInstanceOfEach();
        assertThat(cluster.states().statesNotKept()).isEmpty();
    }
}
