package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.TimeLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Only the larger side of a split network runs children. */
class SplitIT {

    private static final int ROUNDS = Scenario.rounds(1);
    private static final long SPLIT_MILLIS = Long.getLong("faults.split", 30_000);
    private static final Duration HEALED = Duration.ofSeconds(30);

    @Test
    void onlyLargerSideRunsChildren() throws Exception {
        Random random = new Random(Scenario.SEED);
        try (FaultNetwork network = FaultNetwork.create(5);
                FaultCluster cluster =
                        Scenario.named("split-three-two").in(network).start()) {
            cluster.startChildren();
            cluster.loadAll(random.nextLong());
            for (int round = 1; round <= ROUNDS; round++) {
                List<Integer> order =
                        new ArrayList<>(IntStream.range(0, 5).boxed().toList());
                Collections.shuffle(order, random);
                cluster.awaitSpread();
                network.split(order.get(0), order.get(1));
                Thread.sleep(SPLIT_MILLIS);
                cluster.awaitAllRunning(order.get(4), 3);
                cluster.heal(network);
            }
            cluster.unloadAll();
            Verdict.of(cluster, ROUNDS, gap -> true, "").assertOneInstanceOfEach();
            TimeLimits.check("until the cluster is whole", cluster.slowestHeal(), HEALED);
        }
    }
}
