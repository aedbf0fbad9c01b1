package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.test.internal.witness.CompleteLines;
import io.github.distributedsupervisor.test.internal.witness.WitnessLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Runs {@link ShopNode}s like containers: each has a new address and new folders, and its address ends with it. */
final class ShopReplicas implements AutoCloseable {

    static final int ADDRESSES = 16;

    private static final int CLIENTS = 0;
    private static final List<String> SETTINGS =
            List.of("--spring.application.name=shop", "--server.tomcat.threads.max=20");

    final NodeProcess clients;

    private final FaultNetwork network;
    private final String url;
    private final Path directory;
    private final Map<Integer, NodeProcess> running = new TreeMap<>();
    private final Map<String, Long> killedAt = new HashMap<>();
    private int newest = CLIENTS;

    /** Launches only the {@link ShopClients}. */
    ShopReplicas(FaultNetwork network, String url, Path directory) throws IOException, InterruptedException {
        this.network = network;
        this.url = url;
        this.directory = directory;
        clients = launch(
                CLIENTS, "clients", ShopClients.class, List.of(requestLog().toString()));
        clients.awaitReady();
    }

    private Path requestLog() {
        return directory.resolve("requests.log");
    }

    /** Reads the requests so far, without those that were under way on a replica when it was killed. */
    List<Outcome> requests() throws IOException {
        List<Outcome> all = new ArrayList<>();
        CompleteLines.read(requestLog(), line -> all.add(Outcome.ofLine(line)));
        all.removeIf(each -> !each.succeeded() && each.ended() > killedAt.getOrDefault(each.address(), Long.MAX_VALUE));
        return all;
    }

    /** Lists the running replicas, the oldest first. */
    List<Integer> indexes() {
        return List.copyOf(running.keySet());
    }

    NodeProcess node(int index) {
        return Objects.requireNonNull(running.get(index));
    }

    /** Starts replicas at once, or stops the oldest ones, and waits until all are ready. */
    void scaleTo(int count) throws IOException, InterruptedException {
        while (running.size() > count) {
            stop(indexes().get(0));
        }
        List<NodeProcess> started = new ArrayList<>();
        while (running.size() < count) {
            started.add(start(++newest));
        }
        for (NodeProcess each : started) {
            each.awaitReady();
        }
        Shop.patiently("ready replicas").until(() -> clients.ask("status").getOrDefault("ready", 0L) == count);
    }

    private NodeProcess start(int index) throws IOException, InterruptedException {
        String name = "replica-" + index;
        List<String> arguments = new ArrayList<>(List.of(
                directory.resolve(name + WitnessLog.SUFFIX).toString(),
                "--spring.datasource.url=" + url,
                "--distributed-supervisor.node-name=" + name));
        arguments.addAll(SETTINGS);
        String tolerance = System.getProperty("faults.tolerance");
        if (tolerance != null) {
            arguments.add("--distributed-supervisor.cluster.outage-tolerance=" + tolerance);
        }
        running.put(index, launch(index, name, ShopNode.class, arguments));
        clients.ask("add " + network.address(index));
        return node(index);
    }

    private NodeProcess launch(int index, String name, Class<?> main, List<String> arguments) throws IOException {
        Path folder = Files.createDirectory(directory.resolve(name));
        List<String> command = new ArrayList<>(network.commandPrefix(index));
        command.addAll(List.of(
                NodeProcess.JAVA,
                "-Xmx384m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + folder,
                "-Duser.home=" + folder,
                "-Djdk.httpclient.keepalive.timeout=10", // so that no request meets a connection that Tomcat closes
                "-cp",
                ClassPaths.ofTheBuild(),
                main.getName()));
        command.addAll(arguments);
        return NodeProcess.launch(name, command, directory);
    }

    private void stop(int index) throws IOException, InterruptedException {
        NodeProcess node = node(index);
        clients.ask("remove " + network.address(index));
        Thread.sleep(2_000); // like a preStop hook
        node.terminate();
        Shop.patiently("the end of " + node).until(() -> !node.isAlive());
        network.unplug(index);
        running.remove(index);
    }

    /** Kills replicas, and returns when they were dead. Their connections close, but nothing refuses a new one. */
    long kill(List<Integer> victims) throws IOException, InterruptedException {
        for (int index : victims) {
            clients.ask("remove " + network.address(index));
            killedAt.put(network.address(index), System.nanoTime());
            network.ignoreNewConnections(index);
        }
        victims.parallelStream().map(this::node).forEach(NodeProcess::kill);
        long dead = System.nanoTime();
        for (int index : victims) {
            network.unplug(index);
            running.remove(index);
        }
        return dead;
    }

    List<Map<String, Long>> askAll(String command) throws InterruptedException {
        List<Map<String, Long>> answers = new ArrayList<>();
        for (NodeProcess node : running.values()) {
            answers.add(node.ask(command));
        }
        return answers;
    }

    /** Adds up the counts with which the replicas answer. */
    long count(String command) throws InterruptedException {
        return askAll(command).stream()
                .mapToLong(answer -> answer.getOrDefault("count", 0L))
                .sum();
    }

    /** Waits for a replica that runs a child whose name matches the regular expression. */
    int hostOf(String name) {
        return Shop.patiently("a host of " + name)
                .until(() -> findHost(name), Optional::isPresent)
                .orElseThrow();
    }

    private Optional<Integer> findHost(String name) throws InterruptedException {
        for (int index : indexes()) {
            if (node(index).ask("running " + name).getOrDefault("count", 0L) > 0) {
                return Optional.of(index);
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        clients.kill();
        running.values().forEach(NodeProcess::kill);
    }
}
