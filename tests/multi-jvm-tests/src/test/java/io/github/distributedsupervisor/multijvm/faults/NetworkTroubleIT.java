package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.TimeLimits;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** No child runs twice when only some connections or packets are lost. */
class NetworkTroubleIT {

    private static final int ROUNDS = Scenario.rounds(1);
    private static final long CUT_MILLIS = Long.getLong("faults.cut", 20_000);
    private static final int FLAPS = 10;

    @Test
    void cutInOneDirectionStartsNoChildTwice() throws Exception {
        Random random = new Random(Scenario.SEED);
        try (FaultNetwork network = FaultNetwork.create(5);
                FaultCluster cluster = Scenario.named("cut-one-way").in(network).start()) {
            cluster.startChildren();
            cluster.loadAll(Scenario.SEED);
            for (int round = 1; round <= ROUNDS; round++) {
                int from = random.nextInt(5);
                network.cutOneWay(from, (from + 1 + random.nextInt(4)) % 5);
                Thread.sleep(CUT_MILLIS);
                cluster.heal(network);
            }
            judge(cluster, ROUNDS);
        }
    }

    @Test
    void flappingNodeStartsNothingTwice() throws Exception {
        Random random = new Random(Scenario.SEED);
        try (FaultNetwork network = FaultNetwork.create(5);
                FaultCluster cluster = Scenario.named("flapping").in(network).start()) {
            cluster.startChildren();
            cluster.loadAll(Scenario.SEED);
            int victim = random.nextInt(5);
            for (int flap = 1; flap <= FLAPS; flap++) {
                network.split(victim);
                Thread.sleep(500 + random.nextInt(3_500));
                network.heal();
                Thread.sleep(500 + random.nextInt(1_500));
            }
            cluster.heal(network);
            judge(cluster, FLAPS);
        }
    }

    @Test
    void lostAndLatePacketsMoveNoChild() throws Exception {
        try (FaultNetwork network = FaultNetwork.create(5);
                FaultCluster cluster =
                        Scenario.named("loss-and-delay").in(network).start()) {
            cluster.startChildren();
            cluster.awaitSpread();
            cluster.loadAll(Scenario.SEED);
            long began = System.nanoTime();
            network.lose(0.05);
            String delayed = network.delay(200, 100);
            Thread.sleep(CUT_MILLIS);
            cluster.heal(network);
            cluster.unloadAll();
            Verdict verdict = Verdict.of(cluster, 1, gap -> gap.from() > began, " delayed=" + delayed);
            assertThat(verdict.gaps()).isEmpty();
            verdict.assertOneInstanceOfEach();
        }
    }

    private static void judge(FaultCluster cluster, int rounds) throws Exception {
        cluster.unloadAll();
        Verdict.of(cluster, rounds, gap -> true, "").assertOneInstanceOfEach();
        TimeLimits.check("until the cluster is whole", cluster.slowestHeal(), Scenario.WHOLE_AGAIN);
    }
}
