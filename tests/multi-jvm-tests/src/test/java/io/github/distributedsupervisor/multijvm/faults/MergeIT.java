package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The smaller side of a split still has the old records. The merge undoes nothing that the larger side has done. */
class MergeIT {

    private static final long SPLIT_MILLIS = Long.getLong("faults.split", 30_000);
    private static final int SMALL = 0;
    private static final int LARGE = 4;
    private static final List<String> STARTED = names("large-");
    private static final List<String> REMOVED = names("w-");

    @Test
    void changesOfTheLargerSideStay() throws Exception {
        try (FaultNetwork network = FaultNetwork.create(5);
                FaultCluster cluster = Scenario.named("merge").in(network).start()) {
            cluster.startChildren();
            cluster.awaitSpread();
            network.split(SMALL, 1);
            Thread.sleep(SPLIT_MILLIS);
            cluster.awaitAllRunning(LARGE, 3);
            assertThatThrownBy(() -> cluster.node(SMALL).ask("create small-0")).hasMessageContaining("error=");
            change(cluster.node(LARGE));

            cluster.heal(network);
            cluster.awaitSpread();
            NodeProcess small = cluster.node(SMALL);
            assertThat(existing(small, STARTED)).containsOnlyKeys(STARTED);
            assertThat(existing(small, REMOVED)).isEmpty();
            assertThat(small.ask("where small-0")).containsEntry("exists", 0L);
            assertThat(small.ask("count w-3")).containsEntry("count", 5L);
            Verdict verdict = Verdict.of(cluster, 1, gap -> true, "");
            assertThat(verdict.overlaps()).isEmpty();
            assertThat(verdict.several()).isEmpty();
            assertThat(verdict.regressions()).isEmpty();
            assertThat(verdict.lost()).hasSameElementsAs(REMOVED);
        }
    }

    /** The number of children stays the same. */
    private static void change(NodeProcess node) throws InterruptedException {
        node.ask("commit w-3 5");
        for (String name : REMOVED) {
            assertThat(node.ask("terminate " + name)).containsEntry("terminated", 1L);
        }
        for (String name : STARTED) {
            node.ask("create " + name);
        }
    }

    private static Map<String, Map<String, Long>> existing(NodeProcess node, List<String> names) throws Exception {
        Map<String, Map<String, Long>> found = new TreeMap<>();
        for (String name : names) {
            found.put(name, node.ask("where " + name));
        }
        found.values().removeIf(where -> where.get("exists") == 0);
        return found;
    }

    private static List<String> names(String prefix) {
        return IntStream.range(100, 200).mapToObj(i -> prefix + i).toList();
    }
}
