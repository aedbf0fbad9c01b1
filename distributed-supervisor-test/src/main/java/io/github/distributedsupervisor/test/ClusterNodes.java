package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.internal.bridge.Inventory;
import io.github.distributedsupervisor.internal.bridge.TenantRules;
import io.github.distributedsupervisor.test.internal.database.MemoryDatabase;
import io.github.distributedsupervisor.test.internal.network.LoopbackNetwork;
import io.github.distributedsupervisor.test.internal.node.NodeLauncher;
import io.github.distributedsupervisor.test.internal.node.NodeSetup;
import io.github.distributedsupervisor.test.internal.node.RunningNode;
import io.github.distributedsupervisor.test.internal.node.SharedLocks;
import io.github.distributedsupervisor.test.internal.transactions.CommitFaults;
import io.github.distributedsupervisor.test.internal.witness.Apart;
import io.github.distributedsupervisor.test.internal.witness.LifeLog;
import io.github.distributedsupervisor.test.internal.witness.LostAnswers;
import io.github.distributedsupervisor.test.internal.witness.MemberLosses;
import io.github.distributedsupervisor.test.internal.witness.NodeWatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Starts the nodes of a {@link SupervisorCluster}, and kills, stops, pauses and separates them. Used by one thread at a time. */
final class ClusterNodes {

    private static final Duration TURN = Duration.ofSeconds(5);

    final LifeLog log = new LifeLog();
    final LostAnswers lostAnswers = new LostAnswers();
    final CommitFaults commitFaults = new CommitFaults();

    private final NodeLauncher launcher;
    private final ClusterConfigurer configurer;
    private final MemoryDatabase database;
    private final @Nullable Duration outageTolerance;
    private final String clusterName = "test-" + UUID.randomUUID();
    private final LoopbackNetwork network = new LoopbackNetwork();
    private final SharedLocks locks = new SharedLocks();
    private final MemberLosses losses = new MemberLosses(log);
    private final TreeMap<Integer, ClusterNode> nodes = new TreeMap<>();
    private final List<ClusterNode> killed = new ArrayList<>();
    private final Set<Integer> paused = new TreeSet<>();
    private final Set<Set<Integer>> cuts = new HashSet<>();
    private final Map<Integer, Duration> wrongClocks = new HashMap<>();
    private int next;

    /** Those of the node that was started last. They outlast it. */
    private @Nullable TenantRules tenants;

    ClusterNodes(
            NodeLauncher launcher,
            ClusterConfigurer configurer,
            MemoryDatabase database,
            @Nullable Duration outageTolerance) {
        this.launcher = launcher;
        this.configurer = configurer;
        this.database = database;
        this.outageTolerance = outageTolerance;
    }

    ClusterNode node(int index) {
        ClusterNode node = nodes.get(index);
        if (node == null) {
            throw new IllegalStateException("node " + index + " does not run; those that do are " + nodes.keySet());
        }
        return node;
    }

    /** The stored name of the child that the test's thread means. */
    String nameOf(String child) {
        return tenants == null ? EntityName.stored(child) : new NamesInTest(tenants).stored(child);
    }

    List<ClusterNode> all() {
        return List.copyOf(nodes.values());
    }

    /** The running nodes that are not paused. */
    List<ClusterNode> awake() {
        return nodes.values().stream()
                .filter(node -> !paused.contains(node.index()))
                .toList();
    }

    boolean isCut(int one, int other) {
        return cuts.contains(Set.of(one, other));
    }

    /** Whether there is no partition and no pause. */
    boolean areTogether() {
        return cuts.isEmpty() && paused.isEmpty();
    }

    ClusterNode start() {
        return launch(next++);
    }

    ClusterNode start(int index) {
        if (nodes.containsKey(index) || index < 0 || index >= next) {
            throw new IllegalStateException("node " + index + " was not killed or stopped");
        }
        return launch(index);
    }

    private ClusterNode launch(int index) {
        NodeWatch watch = new NodeWatch(log, index, lostAnswers, commitFaults);
        watch.clockIsWrongBy(wrongClocks.getOrDefault(index, Duration.ZERO));
        LoopbackNetwork.Place place = network.plugIn(index);
        // before the launch, during which the new node may already take over children of a paused node
        paused.forEach(other -> log.parted(other, index, Apart.Cause.PAUSE));
        RunningNode running;
        try {
            running = launcher.launch(new NodeSetup(
                    index,
                    clusterName,
                    place,
                    () -> network.addressesFor(index),
                    watch,
                    configurer,
                    locks.folder(),
                    database.connect(index),
                    outageTolerance));
        } catch (RuntimeException e) {
            network.unplug(index);
            throw e;
        }
        ClusterNode node = new ClusterNode(index, running, watch);
        nodes.put(index, node);
        tenants = node.supervisor().operations() instanceof Inventory inventory ? inventory.tenants() : tenants;
        losses.watch(index, node.hazelcast().getCluster());
        return node;
    }

    void kill(int index) {
        ClusterNode node = node(index);
        nodes.remove(index);
        paused.remove(index);
        cuts.removeIf(cut -> cut.contains(index));
        node.watch().kill();
        database.disconnect(index);
        network.unplug(index);
        node.hazelcast().getLifecycleService().terminate();
        killed.add(node);
    }

    void setClock(int index, Duration wrong) {
        wrongClocks.put(index, wrong);
        ClusterNode node = nodes.get(index);
        if (node != null) {
            node.watch().clockIsWrongBy(wrong);
        }
    }

    void stop(int index) {
        if (paused.contains(index)) {
            throw new IllegalStateException("node " + index + " is paused; resume or kill it");
        }
        node(index).running().close();
        nodes.remove(index);
        cuts.removeIf(cut -> cut.contains(index));
        network.unplug(index);
    }

    void pause(int index) {
        ClusterNode node = node(index);
        if (!paused.add(index)) {
            return;
        }
        nodes.keySet().stream()
                .filter(other -> other != index)
                .forEach(other -> log.parted(index, other, Apart.Cause.PAUSE));
        try {
            node.watch().pause(TURN);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        network.hold(index);
        database.setPaused(index, true);
    }

    void resume(int index) {
        if (paused.remove(index)) {
            network.release(index);
            database.setPaused(index, false);
            node(index).watch().resume();
        }
    }

    void resumeAll() {
        Set.copyOf(paused).forEach(this::resume);
    }

    void partition(int... side) {
        Set<Integer> one = new TreeSet<>();
        Arrays.stream(side).map(index -> node(index).index()).forEach(one::add);
        Set<Set<Integer>> pairs = new HashSet<>();
        for (int a : one) {
            for (int b : nodes.keySet()) {
                if (!one.contains(b) && cuts.add(Set.of(a, b))) {
                    log.parted(a, b, Apart.Cause.PARTITION);
                    pairs.add(Set.of(a, b));
                }
            }
        }
        network.cut(pairs);
    }

    /** Its short lease ends then, as if it were cut off from the others. */
    void losesDatabase(int index) {
        nodes.keySet().stream()
                .filter(other -> other != index)
                .forEach(other -> log.parted(index, other, Apart.Cause.PARTITION));
    }

    void heal() {
        cuts.clear();
        network.mend();
    }

    void close() {
        List<ClusterNode> all = new ArrayList<>(nodes.values());
        nodes.clear();
        all.forEach(node -> node.watch().kill());
        network.close();
        terminate(all);
        all.addAll(killed);
        all.forEach(node -> node.watch().end());
        all.forEach(node -> node.running().close());
        killed.clear();
        database.close();
        locks.close();
    }

    /**
     * Terminates all members in parallel. One after the other, each would try for some seconds to reach those that are
     * gone.
     */
    private static void terminate(List<ClusterNode> nodes) {
        CompletableFuture.allOf(nodes.stream()
                        .map(node -> node.hazelcast().getLifecycleService())
                        .map(member -> CompletableFuture.runAsync(
                                member::terminate, task -> new Thread(task, "terminate").start()))
                        .toArray(CompletableFuture[]::new))
                .join();
    }
}
