package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.awaitility.core.ConditionFactory;

/** Runs {@link LedgerNode}s on one database. Each has an address and a folder for locks of its own, and no other setting. */
final class LedgerReplicas implements AutoCloseable {

    private final FaultNetwork network;
    private final FaultDatabase database;
    private final Path directory;
    private final Map<Integer, NodeProcess> running = new TreeMap<>();

    LedgerReplicas(FaultNetwork network, FaultDatabase database, Path directory) {
        this.network = network;
        this.database = database;
        this.directory = directory;
    }

    static ConditionFactory patiently(String what) {
        return await(what)
                .atMost(Duration.ofSeconds(90))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .pollInSameThread();
    }

    /** Starts these replicas at once, and waits until all that run are active. */
    void start(boolean released, int... indexes) throws IOException, InterruptedException {
        for (int index : indexes) {
            running.put(
                    index,
                    NodeProcess.launchApplication(
                            LedgerNode.class,
                            ClassPaths.withContexts(released ? ClassPaths.withLastRelease() : ClassPaths.ofTheBuild()),
                            index,
                            network.commandPrefix(index),
                            directory,
                            "--spring.datasource.url=" + database.url(),
                            "--distributed-supervisor.cluster.lock-directory=" + directory.resolve("locks-" + index)));
        }
        for (int index : indexes) {
            node(index).awaitReady();
            assertThat(ask(index, "released")).isEqualTo(released ? 1 : 0);
        }
        awaitActive();
    }

    void awaitActive() {
        for (int index : running.keySet()) {
            patiently("the active nodes, as node " + index + " sees them")
                    .until(() -> ask(index, "active"), active -> active == running.size());
        }
    }

    long ask(int index, String command) throws InterruptedException {
        return Objects.requireNonNull(node(index).ask(command).get("result"));
    }

    void unload(int index) throws InterruptedException {
        assertThat(ask(index, "unload"))
                .as("threads of the load that have died")
                .isZero();
    }

    /** Lets the work of a replica end, as a web server does with its requests, and sends it SIGTERM. */
    void terminate(int index) throws InterruptedException {
        unload(index);
        node(index).terminate();
    }

    void awaitEnd(int index) {
        patiently("the end of node " + index).until(() -> !node(index).isAlive());
        running.remove(index);
    }

    void kill(int index) {
        node(index).kill();
        running.remove(index);
    }

    String logOf(int index) throws IOException {
        return Files.readString(directory.resolve("node-" + index + ".log"), StandardCharsets.ISO_8859_1);
    }

    private NodeProcess node(int index) {
        return Objects.requireNonNull(running.get(index));
    }

    @Override
    public void close() {
        running.values().forEach(NodeProcess::kill);
    }
}
