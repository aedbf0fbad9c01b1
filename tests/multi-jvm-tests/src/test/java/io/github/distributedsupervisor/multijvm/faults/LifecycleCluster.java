package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.multijvm.faults.Referee.Gap;
import io.github.distributedsupervisor.multijvm.faults.Referee.Overlap;
import io.github.distributedsupervisor.multijvm.faults.Referee.Pause;
import io.github.distributedsupervisor.test.internal.witness.WitnessLog;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/** {@link LifecycleNode}s without a database, on the machines of a {@link FaultNetwork}. */
final class LifecycleCluster implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final Duration SECOND = Duration.ofSeconds(1);

    final FaultNetwork network;

    private final String name;
    private final Path directory;
    private final Map<Integer, NodeProcess> nodes = new HashMap<>();
    private final List<Pause> pauses = new ArrayList<>();

    /** Launches no node yet. */
    LifecycleCluster(String name, int machines) throws IOException, InterruptedException {
        this.name = name;
        this.directory = FaultCluster.emptyDirectory(name);
        this.network = FaultNetwork.create(machines);
    }

    /** Each node lists all machines as members, and has lock files of its own. */
    void startOnOwnMachines(int... indexes) throws IOException, InterruptedException {
        for (int index : indexes) {
            launch(
                    index,
                    index,
                    "--distributed-supervisor.cluster.interface=" + network.address(index),
                    "--distributed-supervisor.cluster.ssl.enabled=false",
                    "--distributed-supervisor.cluster.members=" + String.join(",", network.addresses()),
                    "--distributed-supervisor.cluster.lock-directory=" + directory.resolve("locks-" + index));
        }
        for (int index : indexes) {
            node(index).awaitReady();
        }
    }

    /** Starts a node on the first machine, with no setting of the library. */
    void startWithoutSettings(int index) throws IOException, InterruptedException {
        launch(index, 0);
        node(index).awaitReady();
    }

    private void launch(int index, int machine, String... settings) throws IOException {
        nodes.put(
                index,
                NodeProcess.launchApplication(
                        LifecycleNode.class,
                        ClassPaths.withoutJdbc(),
                        index,
                        network.commandPrefix(machine),
                        directory,
                        settings));
    }

    NodeProcess node(int index) {
        return Objects.requireNonNull(nodes.get(index));
    }

    void pause(int index, Duration time) throws IOException, InterruptedException {
        NodeProcess node = node(index);
        node.pause();
        long stopped = System.nanoTime();
        Thread.sleep(time.toMillis());
        pauses.add(new Pause(node.id(), stopped, System.nanoTime()));
        node.resume();
    }

    private long beansOn(int index) throws InterruptedException {
        return node(index).ask("status").get("here");
    }

    void awaitBeans(int index, LongPredicate number) {
        await("the beans of node " + index).atMost(PATIENCE).until(() -> beansOn(index), number::test);
    }

    /** Waits until each of these nodes runs some of the beans. */
    void awaitSpreadOver(int... indexes) {
        for (int index : indexes) {
            awaitBeans(index, here -> here > 0);
        }
    }

    /** Asserts that no bean works anywhere for this time. */
    void assertNothingRunsFor(Duration time) throws IOException, InterruptedException {
        long before = loggedBytes();
        Thread.sleep(time.toMillis());
        assertThat(loggedBytes()).as("the size of the beans' logs").isEqualTo(before);
    }

    private long loggedBytes() throws IOException {
        long sum = 0;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + WitnessLog.SUFFIX)) {
            for (Path file : files) {
                sum += Files.size(file);
            }
        }
        return sum;
    }

    /** Waits until each bean has logged in the last second that it runs, on one node only. */
    void awaitEachRunsOnce() {
        await().atMost(PATIENCE).pollInterval(SECOND).untilAsserted(() -> {
            Referee referee = referee();
            long secondAgo = System.nanoTime() - SECOND.toNanos();
            assertThat(referee.lost(secondAgo, beans())).isEmpty();
            assertThat(referee.several(secondAgo)).isEmpty();
        });
    }

    /** Asserts that each bean runs, and that none ran twice except after a pause. Returns the longest such overlap. */
    Duration judge(int rounds) throws IOException {
        awaitEachRunsOnce();
        Referee referee = referee();
        List<Overlap> overlaps = referee.overlaps();
        List<Overlap> afterPause = overlaps.stream().filter(Overlap::afterPause).toList();
        Duration longest =
                Verdict.quantile(afterPause.stream().map(Overlap::duration).toList(), 1);
        Duration gap =
                Verdict.quantile(referee.gaps().stream().map(Gap::duration).toList(), 1);
        String verdict = "SCENARIO " + name + " rounds=" + rounds + " overlaps=" + (overlaps.size() - afterPause.size())
                + " after_pause_max_ms=" + longest.toMillis() + " gap_max_ms=" + gap.toMillis() + " seed="
                + Scenario.SEED;
        System.out.println(verdict);
        Files.writeString(FaultCluster.ROOT.resolve(name + ".txt"), verdict);
        assertThat(overlaps).containsExactlyElementsOf(afterPause);
        return longest;
    }

    private Referee referee() throws IOException {
        return Referee.read(directory, pauses);
    }

    private static List<String> beans() {
        return IntStream.range(0, LifecycleNode.BEANS)
                .mapToObj(i -> LifecycleNode.BEAN + i)
                .toList();
    }

    @Override
    public void close() {
        nodes.values().forEach(NodeProcess::kill);
        network.close();
    }
}
