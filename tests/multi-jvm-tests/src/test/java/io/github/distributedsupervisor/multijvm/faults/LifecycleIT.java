package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.TimeLimits;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Lifecycle beans run on one node at a time when nodes are cut off, and overlap for at most 1 s after a pause. */
class LifecycleIT {

    private static final String NAME = "lifecycle";
    private static final int NODES = 3;
    private static final int ROUNDS = Scenario.rounds(1);
    private static final Duration AWAY = Duration.ofSeconds(30);
    /** How long a replaced bean may work after a pause, until its node has heard from the others and stops it. */
    private static final Duration AFTER_PAUSE = Duration.ofSeconds(1);

    private final Random random = new Random(Scenario.SEED);

    @Test
    void beanStopsBeforeItStartsElsewhere() throws Exception {
        try (LifecycleCluster cluster = new LifecycleCluster(NAME, NODES)) {
            cluster.startOnOwnMachines(0, 1, 2);
            for (int round = 0; round < ROUNDS; round++) {
                cutOff(cluster, random.nextInt(NODES));
                cluster.awaitSpreadOver(0, 1, 2);
                cluster.pause(random.nextInt(NODES), AWAY);
            }
            TimeLimits.check("overlap after a pause", cluster.judge(ROUNDS), AFTER_PAUSE);
        }
    }

    private static void cutOff(LifecycleCluster cluster, int victim) throws Exception {
        cluster.awaitSpreadOver(0, 1, 2);
        cluster.network.split(victim);
        Thread.sleep(AWAY.toMillis());
        cluster.awaitBeans(victim, here -> here == 0);
        cluster.network.heal();
    }
}
