package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Two replicas of the last release, without a setting, are replaced under calls by this build, and then by the
 * release again. As in a Deployment, a new one starts before an old one stops. No call is made twice.
 */
class DatabaseRollingUpdateIT {

    /** Each node makes this many calls before and after each replacement. */
    private static final int CALLS = 20;

    @Test
    void updateFromTheLastReleaseAndBackFailsNoCall() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("rolling-update", 6)) {
            cluster.useLastRelease();
            cluster.start(0, 1);
            assertReleased(cluster, true, 0, 1);
            cluster.awaitActive(0, 1);
            cluster.startChildren(0);
            cluster.load(0, 1);

            cluster.useTheBuild();
            replace(cluster, 0);
            replace(cluster, 1);
            assertReleased(cluster, false, 2, 3);

            cluster.useLastRelease();
            replace(cluster, 2);
            replace(cluster, 3);
            assertReleased(cluster, true, 4, 5);

            cluster.judge(1);
            assertThat(cluster.states().statesNotKept()).isEmpty();
            assertEachCallCountedOnce(cluster, 5);
        }
    }

    /** Replaces the older of two nodes. */
    private static void replace(DatabaseCluster cluster, int old) throws Exception {
        cluster.start(old + 2);
        cluster.awaitActive(old, old + 1, old + 2);
        cluster.load(old + 2);
        awaitCalls(cluster, old, old + 1, old + 2);
        cluster.processes.stop(old);
        cluster.awaitSpreadOver(old + 1, old + 2);
        awaitCalls(cluster, old + 1, old + 2);
        cluster.commitAll(old + 1);
    }

    private static void awaitCalls(DatabaseCluster cluster, int... indexes) throws InterruptedException {
        Map<Integer, Long> before = new TreeMap<>();
        for (int index : indexes) {
            before.put(index, cluster.node(index).ask("status").get("ok"));
        }
        before.forEach((index, ok) -> cluster.processes.awaitStatus(index, status -> status.get("ok") >= ok + CALLS));
    }

    private static void assertReleased(DatabaseCluster cluster, boolean released, int... indexes)
            throws InterruptedException {
        for (int index : indexes) {
            assertThat(cluster.node(index).ask("build")).containsEntry("released", released ? 1L : 0L);
        }
    }

    /** Beside the load, each child was called once at the start and once after each of the four replacements. */
    private static void assertEachCallCountedOnce(DatabaseCluster cluster, int survivor) throws Exception {
        CallTally tally = cluster.processes.tally();
        assertThat(tally.calls())
                .containsEntry("failed", 0L)
                .containsEntry("unavailable", 0L)
                .containsEntry("unknown", 0L);
        Map<String, Long> expected = tally.acknowledged();
        expected.replaceAll((child, calls) -> calls + 5);
        assertThat(tally.counts(cluster.node(survivor))).isEqualTo(expected);
    }
}
