package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.multijvm.faults.Referee.Gap;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Nodes of release 0.1.0 are replaced one by one under calls. Without a store, each state must move between builds. */
class RollingUpdateIT {

    private static final Path RELEASE = ClassPaths.RELEASE;
    private static final int CALLS = 200;

    @Test
    void noStateIsLostAndNoChildRunsTwice() throws Exception {
        assertThat(RELEASE).as("the jars that .ci/release builds").isDirectory();
        try (FaultCluster cluster =
                Scenario.withDefaults("rolling-update").release(RELEASE).start()) {
            cluster.startChildren();
            cluster.awaitFairShares(0, 1, 2);
            cluster.loadAll(Scenario.SEED);
            cluster.useTheBuild();
            for (int i = 0; i < cluster.size(); i++) {
                assertThat(cluster.node(i).ask("build")).containsEntry("released", 1L);
                awaitCallsOfEachNode(cluster);
                cluster.stop(i);
                cluster.restart(i);
                assertThat(cluster.node(i).ask("build")).containsEntry("released", 0L);
                cluster.load(i, Scenario.SEED + i);
                cluster.awaitFairShares(0, 1, 2);
                if (i < cluster.size() - 1) {
                    await("no record is converted beside a node of the release")
                            .until(() -> unconverted(cluster, 0), left -> left > 100);
                }
            }
            awaitCallsOfEachNode(cluster);
            await().until(() -> unconverted(cluster, 0) + unconverted(cluster, 1) + unconverted(cluster, 2) == 0);
            cluster.unloadAll();

            Map<String, Long> counts = cluster.tally().counts(cluster.node(0));
            Verdict verdict = Verdict.of(cluster, 1, gap -> true, " from=" + RELEASE.getFileName());
            verdict.assertOneInstanceOfEach();
            assertThat(verdict.gaps()).isNotEmpty().allMatch(Gap::graceful);
            cluster.tally().assertCountedOnce(counts);

            cluster.stop(2);
            cluster.useRelease(RELEASE);
            assertThatThrownBy(() -> cluster.restart(2))
                    .as("a late rollback")
                    .isInstanceOf(IllegalStateException.class);
            assertThat(cluster.directory().resolve("node-2.log")).content().contains("earlier versions cannot join");
        }
    }

    private static long unconverted(FaultCluster cluster, int node) throws InterruptedException {
        return cluster.node(node).ask("unconverted").get("records");
    }

    private static void awaitCallsOfEachNode(FaultCluster cluster) throws InterruptedException {
        for (int i = 0; i < cluster.size(); i++) {
            long before = cluster.node(i).ask("status").get("ok");
            cluster.awaitStatus(i, status -> status.get("ok") > before + CALLS);
        }
    }
}
