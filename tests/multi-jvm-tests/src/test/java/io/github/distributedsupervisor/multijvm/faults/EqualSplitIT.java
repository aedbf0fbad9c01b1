package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.TimeLimits;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Neither half of a split cluster has a majority, so no child runs until the network is back. None ever runs twice. */
class EqualSplitIT {

    private static final int ROUNDS = Scenario.rounds(1);
    private static final long SPLIT_MILLIS = Long.getLong("faults.split", 30_000);

    @Test
    void noChildRunsTwiceInASplitOfTwoNodes() throws Exception {
        split("split-one-one", 2);
    }

    @Test
    void noChildRunsTwiceInASplitOfFourNodes() throws Exception {
        split("split-two-two", 4);
    }

    private static void split(String name, int nodes) throws Exception {
        Random random = new Random(Scenario.SEED);
        Integer[] half = IntStream.range(0, nodes / 2).boxed().toArray(Integer[]::new);
        try (FaultNetwork network = FaultNetwork.create(nodes);
                FaultCluster cluster =
                        Scenario.named(name).nodes(nodes).in(network).start()) {
            cluster.startChildren();
            cluster.loadAll(random.nextLong());
            for (int round = 1; round <= ROUNDS; round++) {
                cluster.awaitSpread();
                network.split(half);
                Thread.sleep(SPLIT_MILLIS);
                for (int node = 0; node < nodes; node++) {
                    assertThat(cluster.node(node).ask("local"))
                            .as("the children of node %d", node)
                            .containsEntry("local", 0L);
                }
                cluster.heal(network);
            }
            cluster.unloadAll();
            Verdict verdict = Verdict.of(cluster, ROUNDS, gap -> true, "");
            verdict.assertOneInstanceOfEach();
            TimeLimits.check("until the cluster is whole", cluster.slowestHeal(), Scenario.WHOLE_AGAIN);
            assertThat(cluster.referee().endedWithoutStop()).isEmpty();
        }
    }
}
