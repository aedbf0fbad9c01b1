package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.TimeLimits;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Declared children return after all nodes were killed and started again. */
class AllKilledIT {

    private static final int ROUNDS = Scenario.rounds(1);
    private static final Duration BACK_AFTER = Duration.ofSeconds(30);

    @Test
    void declaredChildrenReturn() throws Exception {
        try (FaultCluster cluster =
                Scenario.named("all-killed-declared").declared().start()) {
            cluster.awaitAllRunning(0, cluster.size());
            long slowest = 0;
            for (int round = 1; round <= ROUNDS; round++) {
                IntStream.range(0, cluster.size())
                        .parallel()
                        .mapToObj(cluster::node)
                        .forEach(NodeProcess::kill);
                long began = System.nanoTime();
                cluster.launchAll();
                cluster.awaitAllRunning(0, cluster.size());
                slowest = Math.max(slowest, System.nanoTime() - began);
            }
            cluster.awaitSpread();
            cluster.loadAll(Scenario.SEED);
            cluster.unloadAll();
            Verdict verdict = Verdict.of(cluster, ROUNDS, gap -> true, " back_max_ms=" + slowest / 1_000_000);
            verdict.assertOneInstanceOfEach();
            TimeLimits.check("until all children are back", Duration.ofNanos(slowest), BACK_AFTER);
        }
    }
}
