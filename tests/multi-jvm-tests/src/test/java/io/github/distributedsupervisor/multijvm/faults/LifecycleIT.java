package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.multijvm.faults.Referee.Gap;
import io.github.distributedsupervisor.multijvm.faults.Referee.Overlap;
import io.github.distributedsupervisor.multijvm.faults.Referee.Pause;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Lifecycle beans run on one node at a time when nodes are cut off, and overlap for at most 1 s after a pause. */
class LifecycleIT {

    private static final String NAME = "lifecycle";
    private static final int NODES = 3;
    private static final int ROUNDS = Scenario.rounds(1);
    private static final long AWAY_MILLIS = 30_000;
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    /** How long a replaced bean may work after a pause, until its node has heard from the others and stops it. */
    private static final Duration AFTER_PAUSE = Duration.ofSeconds(1);

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Random random = new Random(Scenario.SEED);
    private final Path directory;
    private final List<NodeProcess> nodes = new ArrayList<>();
    private final List<Pause> pauses = new ArrayList<>();

    LifecycleIT() throws Exception {
        directory = FaultCluster.emptyDirectory(NAME);
    }

    @Test
    void beanStopsBeforeItStartsElsewhere() throws Exception {
        try (FaultNetwork network = FaultNetwork.create(NODES)) {
            for (int i = 0; i < NODES; i++) {
                nodes.add(launch(network, i));
            }
            for (NodeProcess node : nodes) {
                node.awaitReady();
            }
            for (int round = 0; round < ROUNDS; round++) {
                cutOff(network, random.nextInt(NODES));
                pause(random.nextInt(NODES));
            }
            awaitEachRunsOnce();
        } finally {
            nodes.forEach(NodeProcess::kill);
        }
        judge();
    }

    private void cutOff(FaultNetwork network, int victim) throws Exception {
        awaitSpread();
        network.split(victim);
        Thread.sleep(AWAY_MILLIS);
        await(victim, here -> here == 0);
        network.heal();
    }

    private void pause(int victim) throws Exception {
        awaitSpread();
        NodeProcess node = nodes.get(victim);
        node.pause();
        long stopped = System.nanoTime();
        Thread.sleep(AWAY_MILLIS);
        pauses.add(new Pause(node.id(), stopped, System.nanoTime()));
        node.resume();
    }

    /** Waits until each node runs some of the beans. */
    private void awaitSpread() {
        for (int i = 0; i < NODES; i++) {
            await(i, here -> here > 0);
        }
    }

    /** Waits until each bean has logged in the last second that it runs, on one node only. */
    private void awaitEachRunsOnce() {
        List<String> beans = IntStream.range(0, LifecycleNode.BEANS)
                .mapToObj(i -> LifecycleNode.BEAN + i)
                .toList();
        Awaitility.await().atMost(PATIENCE).pollInterval(SECOND).untilAsserted(() -> {
            Referee referee = Referee.read(directory, pauses);
            long secondAgo = System.nanoTime() - SECOND.toNanos();
            assertThat(referee.lost(secondAgo, beans)).isEmpty();
            assertThat(referee.several(secondAgo)).isEmpty();
        });
    }

    private void await(int node, LongPredicate beans) {
        Awaitility.await()
                .atMost(PATIENCE)
                .until(() -> beans.test(nodes.get(node).ask("status").get("here")));
    }

    private NodeProcess launch(FaultNetwork network, int index) throws Exception {
        return NodeProcess.launchApplication(
                LifecycleNode.class,
                index,
                network.commandPrefix(index),
                directory,
                "--distributed-supervisor.cluster.port=6711",
                "--distributed-supervisor.cluster.interface=" + network.address(index),
                "--distributed-supervisor.cluster.members=" + String.join(",", network.addresses()));
    }

    private void judge() throws Exception {
        Referee referee = Referee.read(directory, pauses);
        List<Overlap> overlaps = referee.overlaps();
        List<Overlap> afterPause = overlaps.stream().filter(Overlap::afterPause).toList();
        Duration longest =
                Verdict.quantile(afterPause.stream().map(Overlap::duration).toList(), 1);
        Duration gap =
                Verdict.quantile(referee.gaps().stream().map(Gap::duration).toList(), 1);
        String verdict = "SCENARIO " + NAME + " rounds=" + ROUNDS + " overlaps=" + (overlaps.size() - afterPause.size())
                + " after_pause_max_ms=" + longest.toMillis() + " gap_max_ms=" + gap.toMillis() + " seed="
                + Scenario.SEED;
        System.out.println(verdict);
        Files.writeString(FaultCluster.ROOT.resolve(NAME + ".txt"), verdict);
        assertThat(overlaps).containsExactlyElementsOf(afterPause);
        TimeLimits.check("overlap after a pause", longest, AFTER_PAUSE);
    }
}
