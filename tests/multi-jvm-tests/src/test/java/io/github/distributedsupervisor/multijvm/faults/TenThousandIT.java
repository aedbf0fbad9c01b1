package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.TimeLimits;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Ten thousand children all run again within 15 seconds after one of five nodes was killed. */
class TenThousandIT {

    private static final int CHILDREN = Integer.getInteger("faults.many", 10_000);
    private static final Duration BACK_AFTER = Duration.ofSeconds(15);
    private static final Duration TICK = Duration.ofSeconds(1);

    @Test
    void childrenRunAgainWithinFifteenSeconds() throws Exception {
        Random random = new Random(Scenario.SEED);
        try (FaultCluster cluster = Scenario.named("ten-thousand")
                .children(CHILDREN)
                .tick(TICK)
                .heap("256m")
                .start()) {
            long starting = System.nanoTime();
            cluster.startChildren();
            long started = System.nanoTime();
            cluster.awaitSpread();
            cluster.loadAll(random.nextLong());
            int victim = random.nextInt(cluster.size());
            cluster.node(victim).kill();
            long killed = System.nanoTime();
            cluster.awaitAllRunning((victim + 1) % cluster.size(), cluster.size() - 1);
            long back = System.nanoTime();
            cluster.unloadAll();
            Verdict verdict = Verdict.of(
                    cluster,
                    1,
                    gap -> !gap.graceful(),
                    " children=" + CHILDREN + " start_ms=" + (started - starting) / 1_000_000 + " back_ms="
                            + (back - killed) / 1_000_000);
            verdict.assertOneInstanceOfEach();
            TimeLimits.check("until all children are back", Duration.ofNanos(back - killed), BACK_AFTER);
        }
    }
}
