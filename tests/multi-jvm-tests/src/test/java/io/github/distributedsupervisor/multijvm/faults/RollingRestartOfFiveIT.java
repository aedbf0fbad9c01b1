package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.TimeLimits;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** No acknowledged call is lost when five nodes are restarted one after the other, as in a deployment. */
class RollingRestartOfFiveIT {

    private static final int ROUNDS = Scenario.rounds(1);
    private static final Duration GAP = Duration.ofSeconds(1);
    private static final double ANSWERED = 0.999;

    @Test
    void noAcknowledgedIncrementIsLost() throws Exception {
        try (FaultCluster cluster = Scenario.named("rolling-restart-of-five").start()) {
            cluster.startChildren();
            cluster.loadAll(Scenario.SEED);
            for (int round = 1; round <= ROUNDS; round++) {
                for (int i = 0; i < cluster.size(); i++) {
                    cluster.stop(i);
                    cluster.restart(i);
                    cluster.load(i, Scenario.SEED + round);
                    cluster.awaitAllRunning(i, cluster.size());
                }
            }
            cluster.unloadAll();
            Map<String, Long> counts = cluster.tally().counts(cluster.node(0));
            Map<String, Long> acknowledged = cluster.tally().acknowledged();
            long lostIncrements = acknowledged.entrySet().stream()
                    .mapToLong(each -> Math.max(0, each.getValue() - counts.getOrDefault(each.getKey(), 0L)))
                    .sum();
            Verdict verdict = Verdict.of(cluster, ROUNDS, gap -> true, " lost_increments=" + lostIncrements);
            verdict.assertOneInstanceOfEach();
            assertThat(lostIncrements).isZero();
            assertThat(verdict.answered()).isGreaterThanOrEqualTo(ANSWERED);
            TimeLimits.check("gap p99", verdict.gap(0.99), GAP);
        }
    }
}
