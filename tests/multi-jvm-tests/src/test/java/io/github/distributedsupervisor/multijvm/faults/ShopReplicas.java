package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.multijvm.faults.Referee.Pause;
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
import java.util.function.Consumer;

/** Runs {@link ShopNode}s like containers: each has a new address and new folders, and its address ends with it. */
final class ShopReplicas implements AutoCloseable {

    static final int ADDRESSES = 16;

    /** Whether all replicas are of the last release, for a comparison. */
    static final boolean LAST_RELEASE = Boolean.getBoolean("faults.last-release");

    private static final int CLIENTS = 0;
    private static final List<String> SETTINGS =
            List.of("--spring.application.name=shop", "--server.tomcat.threads.max=20");

    final NodeProcess clients;

    private final FaultNetwork network;
    private final String url;
    private final Path directory;
    private final Map<Integer, NodeProcess> running = new TreeMap<>();
    private final Map<String, Long> killedAt = new HashMap<>();
    private final Map<String, Long> takenOutAt = new HashMap<>();
    private final List<Absence> absences = new ArrayList<>();
    private final Map<Integer, Long> frozenAt = new HashMap<>();
    private final List<Pause> pauses = new ArrayList<>();
    private final List<String> options = new ArrayList<>();
    private String classPath = LAST_RELEASE ? ClassPaths.withLastRelease() : ClassPaths.ofTheBuild();
    private Consumer<NodeProcess> onLaunch = node -> {};
    private boolean separate;
    private int newest = CLIENTS;

    /** A time in which a running replica got no new requests. */
    private record Absence(String address, long from, long to) {
        boolean meets(Outcome request) {
            return request.address().equals(address) && request.ended() > from && request.began() < to;
        }
    }

    /** Launches only the {@link ShopClients}. */
    ShopReplicas(FaultNetwork network, String url, Path directory) throws IOException, InterruptedException {
        this.network = network;
        this.url = url;
        this.directory = directory;
        clients = launch(
                CLIENTS,
                "clients",
                List.of(
                        "-cp",
                        ClassPaths.ofTheBuild(),
                        ShopClients.class.getName(),
                        requestLog().toString()));
        clients.awaitReady();
    }

    private Path requestLog() {
        return directory.resolve("requests.log");
    }

    List<Outcome> allRequests() throws IOException {
        List<Outcome> all = new ArrayList<>();
        CompleteLines.read(requestLog(), line -> all.add(Outcome.ofLine(line)));
        return all;
    }

    /** Reads the requests so far, without those that were under way on a replica when it was killed. */
    List<Outcome> requests() throws IOException {
        List<Outcome> all = allRequests();
        all.removeIf(each -> !each.succeeded() && each.ended() > killedAt.getOrDefault(each.address(), Long.MAX_VALUE));
        return all;
    }

    /** Gives the virtual machines of later replicas this option, which overrides the usual ones. */
    void addOption(String option) {
        options.add(option);
    }

    /** Gives later replicas this Hazelcast. */
    void useHazelcast(Path jar) {
        classPath = ClassPaths.withHazelcast(jar, classPath);
    }

    void onLaunch(Consumer<NodeProcess> action) {
        onLaunch = action;
    }

    /** Lets later replicas reach no other replica. They get requests whatever their probe for readiness says. */
    void separateNewOnes() {
        separate = true;
    }

    /** Lets all replicas reach each other, also later ones. */
    void heal() throws IOException, InterruptedException {
        separate = false;
        network.heal();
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
        int before = newest;
        while (running.size() < count) {
            start(++newest);
        }
        for (int index = before + 1; index <= newest; index++) {
            node(index).awaitReady();
            if (separate) {
                clients.ask("admit " + network.address(index));
            }
        }
        awaitReady();
    }

    /** Waits until each replica gets requests. */
    void awaitReady() {
        Shop.patiently("ready replicas").until(() -> clients.ask("status").getOrDefault("ready", 0L) == running.size());
    }

    private void start(int index) throws IOException, InterruptedException {
        String name = nameOf(index);
        List<String> arguments = new ArrayList<>(options);
        arguments.addAll(List.of(
                "-cp",
                classPath,
                ShopNode.class.getName(),
                directory.resolve(name + WitnessLog.SUFFIX).toString(),
                "--spring.datasource.url=" + url,
                "--distributed-supervisor.node-name=" + name));
        arguments.addAll(SETTINGS);
        String tolerance = System.getProperty("faults.tolerance");
        if (tolerance != null) {
            arguments.add("--distributed-supervisor.cluster.outage-tolerance=" + tolerance);
        }
        if (separate) {
            network.cutBetween(index, indexes());
        }
        running.put(index, launch(index, name, arguments));
        onLaunch.accept(node(index));
        clients.ask("add " + network.address(index));
    }

    private NodeProcess launch(int index, String name, List<String> arguments) throws IOException {
        Path folder = Files.createDirectory(directory.resolve(name));
        List<String> command = new ArrayList<>(network.commandPrefix(index));
        command.addAll(List.of(
                NodeProcess.JAVA,
                "-Xmx384m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + folder,
                "-Duser.home=" + folder,
                "-Djdk.httpclient.keepalive.timeout=10")); // so that no request meets a connection that Tomcat closes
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

    /** Kills only the process, and returns when it was dead. Its machine stays, and refuses new connections. */
    long killProcess(int index) throws InterruptedException {
        clients.ask("remove " + network.address(index));
        killedAt.put(network.address(index), System.nanoTime());
        node(index).kill();
        running.remove(index);
        return System.nanoTime();
    }

    /** Sends a replica no new requests, as a load balancer does that has noticed a fault. */
    void takeOut(int index) throws InterruptedException {
        takenOutAt.put(network.address(index), System.nanoTime());
        clients.ask("remove " + network.address(index));
    }

    /** Sends a replica requests again as soon as it is ready. */
    void putBack(int index) throws InterruptedException {
        String address = network.address(index);
        absences.add(new Absence(address, Objects.requireNonNull(takenOutAt.remove(address)), System.nanoTime()));
        clients.ask("add " + address);
    }

    /** Whether a request was under way on a replica between {@link #takeOut} and {@link #putBack}. */
    boolean metAnAbsence(Outcome request) {
        return absences.stream().anyMatch(each -> each.meets(request));
    }

    void freeze(int index) throws IOException {
        node(index).pause();
        frozenAt.put(index, System.nanoTime());
    }

    /** Lets a frozen replica continue. It finds new reads of each cart, which it must not answer from old states. */
    void thaw(int index) throws IOException, InterruptedException {
        clients.ask("read " + network.address(index));
        Thread.sleep(100); // until they have arrived
        pauses.add(new Pause(nameOf(index), Objects.requireNonNull(frozenAt.remove(index)), System.nanoTime()));
        node(index).resume();
    }

    List<Pause> pauses() {
        return pauses;
    }

    static String nameOf(int index) {
        return "replica-" + index;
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
