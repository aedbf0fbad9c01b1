package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.TimeLimits;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The children of a killed node return within seconds, and none runs twice. */
class KillNineIT {

    private static final int ROUNDS = Scenario.rounds(10);

    @Test
    void childrenOfAnotherMachineReturnAfterItsLease() throws Exception {
        kill(Scenario.withDefaults("kill-nine"), Duration.ofSeconds(7));
    }

    @Test
    void childrenOfTheSameMachineReturnSooner() throws Exception {
        kill(Scenario.withDefaults("kill-nine-one-machine").onOneMachine(), Duration.ofSeconds(5));
    }

    private static void kill(Scenario scenario, Duration backAfter) throws Exception {
        Random random = new Random(Scenario.SEED);
        try (FaultCluster cluster = scenario.start()) {
            cluster.startChildren();
            cluster.awaitFairShares(0, 1, 2);
            cluster.loadAll(random.nextLong());
            for (int round = 1; round <= ROUNDS; round++) {
                int victim = random.nextInt(cluster.size());
                int survivor = (victim + 1) % cluster.size();
                cluster.node(victim).kill();
                cluster.awaitAllRunning(survivor, cluster.size() - 1);
                cluster.restart(victim);
                cluster.load(victim, random.nextLong());
                cluster.awaitAllRunning(survivor, cluster.size());
                if (random.nextBoolean()) {
                    cluster.awaitFairShares(0, 1, 2); // otherwise the next node is killed while children still move
                }
                Thread.sleep(random.nextInt(2_000));
            }
            cluster.awaitFairShares(0, 1, 2);
            cluster.unloadAll();
            Verdict verdict = Verdict.of(cluster, ROUNDS, gap -> true, "");
            verdict.assertOneInstanceOfEach();
            assertThat(verdict.gaps()).isNotEmpty();
            TimeLimits.check("longest gap", verdict.gap(1), backAfter);
            assertThat(verdict.calls().get("ok")).isPositive();
        }
    }
}
