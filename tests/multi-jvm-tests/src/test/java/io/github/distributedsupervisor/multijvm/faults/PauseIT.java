package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.multijvm.faults.Referee.Overlap;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** When a paused node continues after its children were started elsewhere, its old instances handle nothing. */
class PauseIT {

    private static final int ROUNDS = Scenario.rounds(1);
    private static final long PAUSE_MILLIS = Long.getLong("faults.pause", 30_000);
    private static final Duration TAKEN_OVER = Duration.ofSeconds(16);
    private static final Duration OVERLAP = Duration.ofMillis(200);

    @Test
    void replacedInstancesHandleNothingAfterPause() throws Exception {
        Random random = new Random(Scenario.SEED);
        Scenario scenario = Scenario.named("pause");
        try (FaultCluster cluster = scenario.start()) {
            cluster.startChildren();
            cluster.loadAll(random.nextLong());
            long fewestRefused = Long.MAX_VALUE;
            for (int round = 1; round <= ROUNDS; round++) {
                int victim = random.nextInt(cluster.size());
                cluster.awaitSpread();
                // TAKEN_OVER is for a node whose lease all others have confirmed. They can refuse a node that has just
                // joined for 4/3 of a lease, and report this nowhere; see the package quorum.
                Thread.sleep(scenario.lease.multipliedBy(2).toMillis());
                long refused = cluster.ledger().refused();
                cluster.pause(victim);
                Thread.sleep(PAUSE_MILLIS);
                cluster.resume(victim);
                assertThat(cluster.isWholeInTime(cluster.names().size())).isTrue();
                fewestRefused = Math.min(fewestRefused, cluster.ledger().refused() - refused);
            }
            cluster.unloadAll();
            Verdict verdict = Verdict.of(
                    cluster,
                    ROUNDS,
                    gap -> !gap.graceful(),
                    " fewest_in_a_round=" + fewestRefused + " writes="
                            + cluster.ledger().accepted());
            TimeLimits.check("longest gap", verdict.gap(1), TAKEN_OVER);
            TimeLimits.check("overlap after a pause", verdict.overlap(), OVERLAP);
            assertThat(verdict.overlaps()).allMatch(Overlap::afterPause);
            assertThat(verdict.handledByReplaced()).isZero();
            assertThat(verdict.lost()).isEmpty();
            assertThat(verdict.several()).isEmpty();
            assertThat(verdict.regressions()).isEmpty();
            assertThat(fewestRefused).isPositive();
            TimeLimits.check("until the cluster is whole", cluster.slowestHeal(), Scenario.WHOLE_AGAIN);
        }
    }
}
