package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** After a split without a quorum, the larger side wins, and children that one side removed stay removed. */
class MergeIT {

    private static final long SPLIT_MILLIS = Long.getLong("faults.split", 30_000);
    private static final int SMALL = 0;
    private static final int LARGE = 4;
    private static final List<String> STARTED_BY_SMALL = names("small-");
    private static final List<String> REMOVED_BY_SMALL = names("w-");

    @Test
    void largerSideWinsAndRemovedChildrenStayRemoved() throws Exception {
        try (FaultNetwork network = FaultNetwork.create(5);
                FaultCluster cluster =
                        Scenario.named("merge-conflicts").in(network).start()) {
            cluster.startChildren();
            cluster.awaitSpread();
            network.split(SMALL, 1);
            Thread.sleep(SPLIT_MILLIS);
            cluster.awaitAllRunning(SMALL, 2);
            cluster.awaitAllRunning(LARGE, 3);
            quarrel(cluster);
            long healing = System.nanoTime();
            network.heal();
            awaitMerge(cluster);
            boolean whole = cluster.isWholeInTime(cluster.names().size() + 1);
            judge(cluster, whole, Duration.ofNanos(System.nanoTime() - healing));
        }
    }

    /** Checks names, because the number of children on the larger side is the same before and after the merge. */
    private static void awaitMerge(FaultCluster cluster) {
        NodeProcess large = cluster.node(LARGE);
        await().atMost(Scenario.WHOLE_AGAIN)
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> {
                    assertThat(large.ask("status")).containsEntry("nodes", (long) cluster.size());
                    assertThat(existing(large, STARTED_BY_SMALL)).containsOnlyKeys(STARTED_BY_SMALL);
                    assertThat(existing(large, REMOVED_BY_SMALL)).isEmpty();
                });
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

    private static void judge(FaultCluster cluster, boolean whole, Duration healed) throws Exception {
        Map<String, Long> removedByLarge = cluster.node(SMALL).ask("where w-1");
        Map<String, Long> onLarge = cluster.node(SMALL).ask("where large-0");
        long both = countOf(cluster, "both-0");
        long changed = countOf(cluster, "w-3");
        cluster.awaitSpread();
        Verdict verdict = Verdict.of(
                cluster,
                1,
                gap -> true,
                " whole=" + whole + " healed_ms=" + healed.toMillis() + " both_counts=" + both + " changed_counts="
                        + changed + " resurrected=" + removedByLarge.get("exists"));
        assertThat(whole).isTrue();
        assertThat(both)
                .as("what the larger side counted of the child that both started")
                .isEqualTo(7);
        assertThat(changed).as("what the larger side counted of an old child").isEqualTo(5);
        assertThat(removedByLarge.get("exists")).isZero();
        assertThat(existing(cluster.node(SMALL), REMOVED_BY_SMALL)).isEmpty();
        assertThat(existing(cluster.node(LARGE), STARTED_BY_SMALL)).containsOnlyKeys(STARTED_BY_SMALL);
        assertThat(onLarge.get("exists")).isOne();
        assertThat(verdict.several()).isEmpty();
        assertThat(verdict.lost()).allMatch(name -> name.equals("w-1") || REMOVED_BY_SMALL.contains(name));
    }

    /** The count of a child, or -1 if there is no such child. */
    private static long countOf(FaultCluster cluster, String child) throws Exception {
        boolean exists = cluster.node(SMALL).ask("where " + child).get("exists") == 1;
        return exists ? cluster.node(SMALL).ask("count " + child).get("count") : -1;
    }

    private static void quarrel(FaultCluster cluster) throws Exception {
        cluster.node(SMALL).ask("create both-0");
        cluster.node(LARGE).ask("create both-0");
        cluster.node(SMALL).ask("commit both-0 3");
        cluster.node(LARGE).ask("commit both-0 7");
        cluster.node(SMALL).ask("commit w-3 2");
        cluster.node(LARGE).ask("commit w-3 5");
        cluster.node(LARGE).ask("terminate w-1");
        for (String name : REMOVED_BY_SMALL) {
            assertThat(cluster.node(SMALL).ask("terminate " + name)).containsEntry("terminated", 1L);
        }
        for (String name : STARTED_BY_SMALL) {
            cluster.node(SMALL).ask("create " + name);
        }
        cluster.node(LARGE).ask("create large-0");
    }
}
