package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Two replicas of a release are replaced under calls as a Deployment does it: a new one starts, an old one stops. */
class DatabaseRollingUpdateIT {

    @Test
    void fromTheLastRelease() throws Exception {
        noStateIsLostAndNoChildRunsTwice(ClassPaths.LAST_RELEASE);
    }

    @Test
    void fromTheReleaseBeforeRows() throws Exception {
        noStateIsLostAndNoChildRunsTwice(ClassPaths.BEFORE_ROWS);
    }

    private static void noStateIsLostAndNoChildRunsTwice(Path release) throws Exception {
        assertThat(release).as("the jars that .ci/release builds").isDirectory();
        try (DatabaseCluster cluster = DatabaseCluster.create("update-from-" + release.getFileName(), 4)) {
            cluster.useRelease(release);
            cluster.start(0, 1);
            cluster.awaitActive(0, 1);
            cluster.startChildren(0);
            cluster.load(0, 1);
            cluster.useTheBuild();

            for (int old = 0; old < 2; old++) {
                cluster.start(old + 2);
                assertThat(cluster.node(old).ask("build")).containsEntry("released", 1L);
                assertThat(cluster.node(old + 2).ask("build")).containsEntry("released", 0L);
                cluster.awaitActive(old, old + 1, old + 2);
                cluster.load(old + 2);
                cluster.processes.stop(old);
                cluster.awaitSpreadOver(old + 1, old + 2);
                cluster.commitAll(old + 1);
            }

            cluster.judge(1);
            assertThat(cluster.states().statesNotKept()).isEmpty();
        }
    }
}
