package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Defaults;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Two replicas of a release are replaced under calls as a Deployment does it: a new one starts, an old one stops. */
class DatabaseRollingUpdateIT {

    /** In the recommended set-up. A node with the newest defaults meets both builds with the earlier ones. */
    @Test
    void fromTheLastRelease() throws Exception {
        updateAndRaiseDefaults(ClassPaths.LAST_RELEASE, Defaults.V0_5);
    }

    @Test
    void fromTheReleaseBeforeListeners() throws Exception {
        updateAndRaiseDefaults(ClassPaths.BEFORE_LISTENERS, Defaults.V0_4);
    }

    private static void updateAndRaiseDefaults(Path release, Defaults ofRelease) throws Exception {
        try (DatabaseCluster cluster = clusterOf(release, 5)) {
            cluster.useDefaults(ofRelease);
            startRelease(cluster);

            replace(cluster, 0);
            cluster.useDefaults(Defaults.V0_6);
            replace(cluster, 1);
            replace(cluster, 2);

            judge(cluster);
        }
    }

    @Test
    void fromTheReleaseBeforeTransactions() throws Exception {
        updateWithoutDefaults(ClassPaths.BEFORE_TRANSACTIONS);
    }

    @Test
    void fromTheReleaseBeforeRows() throws Exception {
        updateWithoutDefaults(ClassPaths.BEFORE_ROWS);
    }

    private static void updateWithoutDefaults(Path release) throws Exception {
        try (DatabaseCluster cluster = clusterOf(release, 4)) {
            startRelease(cluster);
            replace(cluster, 0);
            replace(cluster, 1);
            judge(cluster);
        }
    }

    private static DatabaseCluster clusterOf(Path release, int addresses) throws Exception {
        assertThat(release).as("the jars that .ci/release builds").isDirectory();
        DatabaseCluster cluster = DatabaseCluster.create("update-from-" + release.getFileName(), addresses);
        cluster.useRelease(release);
        return cluster;
    }

    private static void startRelease(DatabaseCluster cluster) throws Exception {
        cluster.start(0, 1);
        for (int node = 0; node < 2; node++) {
            assertThat(cluster.node(node).ask("build")).containsEntry("released", 1L);
        }
        cluster.awaitActive(0, 1);
        cluster.startChildren(0);
        cluster.load(0, 1);
    }

    /** Replaces the older of two nodes with one of this build. */
    private static void replace(DatabaseCluster cluster, int old) throws Exception {
        cluster.useTheBuild();
        cluster.start(old + 2);
        assertThat(cluster.node(old + 2).ask("build")).containsEntry("released", 0L);
        cluster.awaitActive(old, old + 1, old + 2);
        cluster.load(old + 2);
        cluster.processes.stop(old);
        cluster.awaitSpreadOver(old + 1, old + 2);
        cluster.commitAll(old + 1);
    }

    /** No state was lost, and no child ran twice. */
    private static void judge(DatabaseCluster cluster) throws Exception {
        cluster.judge(1);
        assertThat(cluster.states().statesNotKept()).isEmpty();
    }
}
