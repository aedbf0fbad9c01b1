package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.time.Duration;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;

/** A child that throws an exception or ends its process wherever it starts is quarantined. */
class DatabasePoisonIT {

    private static final String CHILD = "poison-0";
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int[] NODES = {0, 1, 2, 3, 4};
    private static final int CHILDREN = Integer.getInteger("faults.children", 500);
    private static final int MOST_LOST = 2;

    @Test
    void childThatThrowsAtStartIsQuarantined() throws Exception {
        poison("poison-throw", "throw", 0, true);
    }

    @Test
    void childThatExitsProcessIsQuarantined() throws Exception {
        poison("poison-exit", "exit", MOST_LOST, true);
    }

    @Test
    void childThatHaltsProcessIsQuarantined() throws Exception {
        poison("poison-halt", "halt", MOST_LOST, true);
    }

    /** Many others have just started too, so up to two more processes are lost before the right one is found. */
    @Test
    void haltingChildIsQuarantinedWhileOthersStart() throws Exception {
        poison("poison-in-a-wave", "halt", MOST_LOST + 2, false);
    }

    private static void poison(String name, String harm, int mostLost, boolean calm) throws Exception {
        try (DatabaseCluster nodes = DatabaseCluster.create(name, NODES.length, CHILDREN)) {
            FaultCluster cluster = nodes.processes;
            nodes.start(NODES);
            nodes.awaitActive(NODES);
            nodes.startChildren(0);
            nodes.load(NODES);
            if (calm) {
                cluster.awaitCalm();
            }
            cluster.node(0).ask("poison " + CHILD + " " + harm);
            Files.createFile(cluster.directory().resolve(PoisonChild.TRIGGER));
            boolean quarantined = isQuarantinedInTime(cluster);
            Thread.sleep(5_000);
            int dead = dead(cluster);
            if (quarantined) {
                int others = cluster.names().size();
                cluster.awaitStatus(
                        survivor(cluster),
                        status -> status.get("nodes") == cluster.size() - dead && status.get("running") == others);
            }
            assertThat(dead).as("lost processes").isLessThanOrEqualTo(mostLost);
            assertThat(quarantined).as("whether the child is quarantined").isTrue();
            nodes.judge(1, " processes_lost=" + dead).assertOneInstanceOfEach();
        }
    }

    /** Returns false after 120 s, or when no process is left. */
    private static boolean isQuarantinedInTime(FaultCluster cluster) {
        try {
            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(500))
                    .ignoreExceptions() // the node that is asked may die
                    .until(() -> dead(cluster) == cluster.size() || quarantined(cluster));
            return dead(cluster) < cluster.size();
        } catch (ConditionTimeoutException e) {
            return false;
        }
    }

    private static boolean quarantined(FaultCluster cluster) throws Exception {
        int survivor = survivor(cluster);
        return cluster.node(survivor).ask("where " + CHILD).get("quarantined") == 1;
    }

    private static int dead(FaultCluster cluster) {
        return (int) IntStream.range(0, cluster.size())
                .filter(i -> !cluster.node(i).isAlive())
                .count();
    }

    private static int survivor(FaultCluster cluster) {
        return IntStream.range(0, cluster.size())
                .filter(i -> cluster.node(i).isAlive())
                .findFirst()
                .orElseThrow(() -> new AssertionError("all processes are lost"));
    }
}
