package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.multijvm.faults.Referee.Gap;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** No call fails and no state is lost when nodes stop on SIGTERM and start again. */
class GracefulIT {

    private static final int ROUNDS = Scenario.rounds(3);

    @Test
    void childrenMoveWithStateAndCallsSucceed() throws Exception {
        try (FaultCluster cluster = Scenario.withDefaults("graceful").start()) {
            cluster.startChildren();
            cluster.awaitFairShares(0, 1, 2);
            cluster.loadAll(Scenario.SEED);
            Thread.sleep(2_000);

            cluster.stop(1);
            cluster.awaitFairShares(0, 2);
            Thread.sleep(1_000);

            cluster.restart(1);
            cluster.load(1, Scenario.SEED);
            cluster.awaitFairShares(0, 1, 2);
            Thread.sleep(1_000);

            cluster.stop(0, 1);
            cluster.awaitFairShares(2);
            Thread.sleep(1_000);

            judge(cluster, 1, Duration.ofSeconds(1));
        }
    }

    /** Children are away longer here, because they move to nodes that have just started and are still slow. */
    @Test
    void rollingRestartLosesNoCallAndNoState() throws Exception {
        try (FaultCluster cluster = Scenario.withDefaults("rolling-restart").start()) {
            cluster.startChildren();
            cluster.awaitFairShares(0, 1, 2);
            cluster.loadAll(Scenario.SEED);
            for (int round = 1; round <= ROUNDS; round++) {
                for (int i = 0; i < cluster.size(); i++) {
                    cluster.stop(i);
                    cluster.restart(i); // the next node stops before the children have spread again
                    cluster.load(i, Scenario.SEED);
                }
            }
            cluster.awaitFairShares(0, 1, 2);
            judge(cluster, ROUNDS, Duration.ofSeconds(3));
            for (int i = 0; i < cluster.size(); i++) {
                assertThat(Files.readAllLines(
                                cluster.directory().resolve("node-" + i + ".log"), StandardCharsets.ISO_8859_1))
                        .filteredOn(line ->
                                line.contains("suspected to be dead") || line.contains("Removing connection to"))
                        .isEmpty();
            }
        }
    }

    private static void judge(FaultCluster cluster, int rounds, Duration longestGap) throws Exception {
        cluster.unloadAll();
        Map<String, Long> counts = cluster.tally().counts(cluster.node(2));
        Verdict verdict = Verdict.of(cluster, rounds, gap -> true, "");
        verdict.assertOneInstanceOfEach();
        assertThat(verdict.gaps()).isNotEmpty().allMatch(Gap::graceful);
        TimeLimits.check("longest gap", verdict.gap(1), longestGap);
        assertThat(verdict.answered()).isOne();
        assertThat(counts).isEqualTo(cluster.tally().acknowledged());
    }
}
