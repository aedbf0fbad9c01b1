package io.github.distributedsupervisor.multijvm.faults;

import static io.github.distributedsupervisor.multijvm.faults.LedgerReplicas.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Starts, routes to and stops {@link OutletNode}s. Each has an address and a folder for locks of its own, and no other setting. */
final class OutletReplicas implements AutoCloseable {

    private final FaultNetwork network;
    private final FaultDatabase database;
    private final Path directory;
    private final Map<OutletBuild, String> classPaths = new EnumMap<>(OutletBuild.class);
    private final Map<Integer, NodeProcess> starting = new TreeMap<>();
    private final Map<Integer, NodeProcess> ready = new TreeMap<>();

    OutletReplicas(FaultNetwork network, FaultDatabase database, Path directory) throws IOException {
        this.network = network;
        this.database = database;
        this.directory = directory;
        for (OutletBuild build : OutletBuild.values()) {
            classPaths.put(build, build.compileInto(directory));
        }
    }

    /** Returns when the replica is in its runner, and an active node of the cluster. */
    void beginWarmUp(int index, OutletBuild build) throws IOException {
        NodeProcess process = NodeProcess.launchApplication(
                OutletNode.class,
                Objects.requireNonNull(classPaths.get(build)),
                index,
                network.commandPrefix(index),
                directory,
                "--outlet.node=" + index,
                "--spring.datasource.url=" + database.url(),
                "--distributed-supervisor.cluster.lock-directory=" + directory.resolve("locks-" + index));
        starting.put(index, process);
        patiently("the runner of " + process)
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(500))
                .failFast("it has ended; see its log", () -> !process.isAlive())
                .until(() ->
                        database.number("select count(*) from journal where kind = 'warm-up' and node = " + index) > 0);
        awaitActive();
    }

    void endWarmUp(int index) throws IOException, InterruptedException {
        database.execute("insert into warm values (" + index + ")");
        Objects.requireNonNull(starting.get(index)).awaitReady();
        ready.put(index, starting.remove(index));
        awaitActive();
    }

    private void awaitActive() {
        long all = (long) ready.size() + starting.size();
        ready.forEach((index, node) -> patiently("the active nodes, as " + node + " sees them")
                .until(() -> node.ask("active"), Map.of("nodes", all)::equals));
    }

    /** Gives these replicas their shares in percent, and the others none. */
    void route(Map<Integer, Integer> shares) throws InterruptedException {
        assertThat(shares.keySet()).isSubsetOf(ready.keySet());
        for (int index : ready.keySet()) {
            ask(index, "route " + shares.getOrDefault(index, 0));
        }
    }

    /** Routes to the remaining replicas, and then sends SIGTERM. */
    void stop(int index, Map<Integer, Integer> remaining) throws InterruptedException {
        route(remaining);
        NodeProcess node = Objects.requireNonNull(ready.get(index));
        node.terminate();
        patiently("the end of " + node).until(() -> !node.isAlive());
        ready.remove(index);
        awaitActive();
    }

    Map<String, Long> ask(int index, String command) throws InterruptedException {
        return Objects.requireNonNull(ready.get(index)).ask(command);
    }

    @Override
    public void close() {
        starting.values().forEach(NodeProcess::kill);
        ready.values().forEach(NodeProcess::kill);
    }
}
