package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.multijvm.faults.Referee.Pause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/** The nodes of a scenario, each in its own process, and the logs that they write. */
final class FaultCluster implements AutoCloseable {

    /** Contains a file with the result of each scenario, and a directory with its logs. Each job has its own. */
    static final Path ROOT =
            Path.of("target", "faults", System.getProperty("job", "")).toAbsolutePath();

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration CALM = Duration.ofSeconds(4);

    private final Scenario scenario;
    private final Path directory;
    private final Path ledgerSocket;
    private final FencedLedger ledger;
    private final String name;
    private final ReservedPorts ports = ReservedPorts.take();
    private final NodeProcess[] nodes;
    private final List<NodeProcess> all = new ArrayList<>();
    private final Map<NodeProcess, Long> pausedAt = new LinkedHashMap<>();
    private final List<Pause> pauses = new ArrayList<>();
    private @Nullable ClassArchive archive;
    private long slowestHeal;
    private String classPath = ClassPaths.ofTheBuild();

    /** Launches no node. */
    FaultCluster(Scenario scenario) throws IOException {
        this.scenario = scenario;
        this.nodes = new NodeProcess[scenario.nodes];
        this.name = scenario.name + "-" + ProcessHandle.current().pid();
        this.directory = emptyDirectory(scenario.name);
        this.ledgerSocket = Files.createTempDirectory("ledger").resolve("socket");
        this.ledger = new FencedLedger(ledgerSocket);
    }

    static FaultCluster start(Scenario scenario) throws Exception {
        FaultCluster cluster = new FaultCluster(scenario);
        try {
            cluster.launchAll();
        } catch (Throwable e) {
            cluster.close();
            throw e;
        }
        return cluster;
    }

    /** Creates the directory of a scenario, without the logs of its last run. */
    static Path emptyDirectory(String scenario) throws IOException {
        Path directory = ROOT.resolve(scenario);
        FileSystemUtils.deleteRecursively(directory);
        return Files.createDirectories(directory);
    }

    /** Starts all nodes at once and waits until they are one cluster. */
    void launchAll() throws Exception {
        for (int i = 0; i < nodes.length; i++) {
            launch(i);
        }
        for (NodeProcess node : nodes) {
            node.awaitReady();
        }
        awaitStatus(0, status -> status.get("nodes") == nodes.length);
    }

    /** Nodes that are launched from now on use this Hazelcast instead of the one of the build. */
    void useHazelcast(Path jar) {
        classPath = ClassPaths.withHazelcast(jar);
    }

    /** Nodes that are launched from now on use the last release, and its libraries. */
    void useLastRelease() {
        classPath = ClassPaths.withLastRelease();
    }

    void useTheBuild() {
        classPath = ClassPaths.ofTheBuild();
    }

    /** Starts a node without waiting for it. */
    void launch(int index) throws IOException {
        launch(index, FaultNode.class, List.of());
    }

    void launch(int index, Class<?> main, List<String> jvmOptions) throws IOException {
        FaultNetwork network = scenario.network;
        List<String> command = new ArrayList<>(network == null ? List.of() : network.commandPrefix(index));
        command.add(NodeProcess.JAVA);
        command.add("-Djava.net.preferIPv4Stack=true");
        command.addAll(jvmOptions);
        if (classPath.equals(ClassPaths.ofTheBuild())) {
            if (archive == null) {
                archive = new ClassArchive(main);
            }
            command.addAll(archive.options());
        }
        command.addAll(List.of(
                "-Xms32m",
                "-Xmx" + scenario.heap,
                "-Xss512k",
                "-XX:+UseSerialGC",
                "-XX:MarkSweepDeadRatio=0", // otherwise up to 5 % of the used heap is garbage after a collection
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Dwitness.log=" + System.getProperty("witness.log", "INFO"),
                "-Dwitness.hazelcast.log=" + System.getProperty("witness.hazelcast.log", "WARN")));
        command.addAll(FaultTls.arguments(directory));
        command.addAll(optionsOf(index).asArguments());
        command.addAll(List.of("-cp", classPath, main.getName()));
        nodes[index] = NodeProcess.launch("node-" + index, command, directory);
        all.add(nodes[index]);
    }

    private NodeOptions optionsOf(int index) {
        return new NodeOptions(
                name,
                "node-" + index,
                addressOf(index),
                ports.ofNode(index),
                IntStream.range(0, nodes.length)
                        .mapToObj(i -> addressOf(i) + ":" + ports.ofNode(i))
                        .toList(),
                directory,
                ledgerSocket,
                directory.resolve(scenario.oneMachine ? "locks" : "locks-" + index),
                scenario.lease,
                scenario.declared,
                scenario.tick,
                scenario.fine,
                scenario.defaults);
    }

    private String addressOf(int index) {
        FaultNetwork network = scenario.network;
        return network == null ? "127.0.0.1" : network.address(index);
    }

    NodeProcess node(int index) {
        return nodes[index];
    }

    int size() {
        return nodes.length;
    }

    String scenario() {
        return scenario.name;
    }

    Path directory() {
        return directory;
    }

    FencedLedger ledger() {
        return ledger;
    }

    void restart(int index) throws Exception {
        launch(index);
        node(index).awaitReady();
    }

    /** Sends SIGTERM to these nodes at the same time, and waits until their processes have ended. */
    void stop(int... indexes) throws InterruptedException {
        for (int index : indexes) {
            node(index).terminate();
        }
        for (int index : indexes) {
            node(index).awaitExit();
        }
    }

    void pause(int index) throws Exception {
        node(index).pause();
        pausedAt.put(node(index), System.nanoTime());
    }

    void resume(int index) throws Exception {
        long stopped = pausedAt.remove(node(index));
        long resumed = System.nanoTime();
        node(index).resume();
        pauses.add(new Pause(node(index).id(), stopped, resumed));
    }

    /** Starts all children of the scenario through one node. */
    void startChildren() throws Exception {
        int children = scenario.children;
        for (int from = 0; from < children; from += 1_000) {
            int to = Math.min(children, from + 1_000);
            assertThat(node(0).ask("start " + from + " " + to)).containsEntry("started", (long) (to - from));
        }
        awaitAllRunning(0, nodes.length);
        awaitBackups();
    }

    /** Waits until all records have their backups. Before that, two nodes that are cut off can have the only copies. */
    private void awaitBackups() {
        await().atMost(PATIENCE).pollInterval(POLL).until(() -> isSafe(node(0)));
    }

    private static boolean isSafe(NodeProcess node) throws Exception {
        return node.ask("safe").get("safe") == 1;
    }

    /** Makes each node call children. */
    void loadAll(long seed) throws Exception {
        for (int i = 0; i < nodes.length; i++) {
            load(i, seed + i);
        }
    }

    void load(int index, long seed) throws Exception {
        node(index)
                .ask("load " + scenario.children + " " + scenario.callsPerSecond + " " + seed + " " + scenario.tries);
    }

    /** Waits until no child moves. Then each running node ends its calls and reports their results. */
    void unloadAll() throws Exception {
        awaitCalm();
        for (NodeProcess node : awake()) {
            node.ask("unload");
        }
    }

    /** Waits at most 90 s until no partition and no child has moved for 4 s. Children follow their partitions later. */
    void awaitCalm() throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        List<Long> last = List.of();
        long since = System.nanoTime();
        while (System.nanoTime() - since < CALM.toNanos() && System.nanoTime() < end) {
            List<Long> counts = new ArrayList<>();
            for (NodeProcess node : awake()) {
                counts.add(node.ask("status").get("local"));
            }
            if (!counts.equals(last) || !isSafe(awake().get(0))) {
                last = counts;
                since = System.nanoTime();
            }
            Thread.sleep(POLL.toMillis());
        }
    }

    private List<NodeProcess> awake() {
        return Stream.of(nodes)
                .filter(node -> node != null && node.isAlive() && !pausedAt.containsKey(node))
                .toList();
    }

    void awaitStatus(int index, Predicate<Map<String, Long>> condition) {
        await().atMost(PATIENCE).pollInterval(POLL).until(() -> node(index).ask("status"), condition);
    }

    /** Waits until a node sees this number of nodes, and all children running. */
    void awaitAllRunning(int index, int size) {
        awaitStatus(index, status -> seesAll(status, size, scenario.children));
    }

    /** Waits until all records have their backups, and the children of each node are 50 to 150 % of its share. */
    void awaitSpread() {
        awaitBackups();
        awaitShares(0.5, IntStream.range(0, nodes.length).toArray());
    }

    /** Waits until only these nodes are left, and each runs its share of the children, within 25 %. */
    void awaitFairShares(int... indexes) {
        awaitShares(0.25, indexes);
        for (int index : indexes) {
            awaitAllRunning(index, indexes.length);
        }
    }

    private void awaitShares(double tolerance, int... indexes) {
        double share = (double) scenario.children / indexes.length;
        for (int index : indexes) {
            awaitStatus(index, status -> Math.abs(status.get("local") - share) <= share * tolerance);
        }
    }

    /** Repairs the network and waits at most 90 s until each node sees all nodes, and all children running. */
    void heal(FaultNetwork network) throws Exception {
        network.heal();
        assertThat(isWholeInTime(scenario.children)).as("the cluster is whole").isTrue();
    }

    /** Waits until each node sees all nodes, and this number of children running. Returns false after 90 s. */
    boolean isWholeInTime(int children) throws Exception {
        long began = System.nanoTime();
        long end = began + PATIENCE.toNanos();
        int whole = 0;
        while (whole < nodes.length && System.nanoTime() < end) {
            whole = seesAll(node(whole).ask("status"), nodes.length, children) ? whole + 1 : 0;
            Thread.sleep(POLL.toMillis());
        }
        slowestHeal = Math.max(slowestHeal, System.nanoTime() - began);
        return whole == nodes.length;
    }

    static boolean seesAll(Map<String, Long> status, int size, int children) {
        return status.get("nodes") == size
                && status.get("unreachable") == 0
                && status.get("children") == children
                && status.get("running") == children;
    }

    /** The longest time that {@link #isWholeInTime} has waited. */
    Duration slowestHeal() {
        return Duration.ofNanos(slowestHeal);
    }

    List<String> names() {
        return IntStream.range(0, scenario.children)
                .mapToObj(CounterChild::nameOf)
                .toList();
    }

    CallTally tally() {
        return new CallTally(List.copyOf(all), directory, names());
    }

    Referee referee() throws IOException {
        return Referee.read(directory, pauses);
    }

    @Override
    public void close() throws IOException {
        all.forEach(NodeProcess::kill);
        ports.close();
        if (archive != null) {
            archive.publishList();
        }
        ledger.close();
        Files.deleteIfExists(ledgerSocket.getParent());
    }
}
