package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.turn.transactions.DelayedMessages;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.test.internal.database.MemoryDatabase;
import io.github.distributedsupervisor.test.internal.network.LoopbackNetwork;
import io.github.distributedsupervisor.test.internal.node.NodeLauncher;
import io.github.distributedsupervisor.test.internal.node.NodeSetup;
import io.github.distributedsupervisor.test.internal.node.RunningNode;
import io.github.distributedsupervisor.test.internal.node.SharedLocks;
import io.github.distributedsupervisor.test.internal.transactions.CommitFaults;
import io.github.distributedsupervisor.test.internal.transactions.CommitFaults.Fault;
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
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of real nodes in this JVM. A test can kill, stop and pause the nodes, and cut the network between them. The
 * nodes are numbered from 0 in the order in which they were started. A node keeps its number when it is started again.
 * For use by one thread at a time.
 *
 * <p>All operations are in this one class, because a test gets it as a single parameter.
 */
public final class SupervisorCluster implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration TURN = Duration.ofSeconds(5);

    private final NodeLauncher launcher;
    private final ClusterConfigurer configurer;
    private final @Nullable Duration outageTolerance;
    /** How long the cluster may take to settle. */
    Duration patience = PATIENCE;

    private final String clusterName = "test-" + UUID.randomUUID();
    private final LoopbackNetwork network = new LoopbackNetwork();
    final MemoryDatabase database = new MemoryDatabase();
    private final SharedLocks locks = new SharedLocks();
    private final LifeLog log = new LifeLog();
    private final MemberLosses losses = new MemberLosses(log);
    private final TreeMap<Integer, ClusterNode> nodes = new TreeMap<>();
    private final List<ClusterNode> killed = new ArrayList<>();
    private final Set<Integer> paused = new TreeSet<>();
    private final Set<Set<Integer>> cuts = new HashSet<>();
    private final Map<Integer, Duration> wrongClocks = new HashMap<>();
    private final LostAnswers lostAnswers = new LostAnswers();
    private final CommitFaults commitFaults = new CommitFaults();
    private int next;

    SupervisorCluster(NodeLauncher launcher, ClusterConfigurer configurer, @Nullable Duration outageTolerance) {
        this.launcher = launcher;
        this.configurer = configurer;
        this.outageTolerance = outageTolerance;
    }

    /**
     * Creates a builder for a cluster without {@link SupervisorClusterTest}.
     *
     * @return a builder
     */
    public static SupervisorClusterBuilder builder() {
        return new SupervisorClusterBuilder();
    }

    /**
     * A running node. It may be paused.
     *
     * @param index the number of the node
     * @return the node
     * @throws IllegalStateException when no node with this number runs
     */
    public ClusterNode node(int index) {
        ClusterNode node = nodes.get(index);
        if (node == null) {
            throw new IllegalStateException("node " + index + " does not run; those that do are " + nodes.keySet());
        }
        return node;
    }

    /**
     * The running nodes, including paused ones.
     *
     * @return the nodes, sorted by their numbers
     */
    public List<ClusterNode> nodes() {
        return List.copyOf(nodes.values());
    }

    /**
     * The supervisor of a node.
     *
     * @param index the number of the node
     * @return the supervisor
     */
    public DistributedSupervisor supervisor(int index) {
        return node(index).supervisor();
    }

    /**
     * The supervisor of the first node that runs and is not paused.
     *
     * @return the supervisor
     */
    public DistributedSupervisor supervisor() {
        return nodes.values().stream()
                .filter(node -> !paused.contains(node.index()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no node runs"))
                .supervisor();
    }

    /**
     * The database that decides which nodes run children.
     *
     * @return the database
     * @throws IllegalStateException when the cluster has none; see {@link SupervisorClusterTest#database}
     */
    public SharedDatabase database() {
        if (!database.isUsed()) {
            throw new IllegalStateException("this cluster does not use the test kit's database; set database = true");
        }
        return new SharedDatabase(database);
    }

    /**
     * Starts one more node.
     *
     * @return the new node, which is ready to run children
     */
    public ClusterNode start() {
        return launch(next++);
    }

    /**
     * Starts a node again that was killed or stopped. It keeps its number and name.
     *
     * @param index the number of the node
     * @return the node, which is ready to run children
     */
    public ClusterNode start(int index) {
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
        losses.watch(index, node.hazelcast().getCluster());
        return node;
    }

    /**
     * Lets a node crash: its connections are closed, and its children do nothing more. The node has no process of its
     * own. So a method of a child that is already running continues until it returns, and the other beans of a Spring
     * application exist until the test ends. Without a database, its lock file proves the death to the other nodes.
     *
     * @param index the number of the node
     */
    public void kill(int index) {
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

    /** Shifts the clock of a node, now and when the node is started again. */
    void setClock(int index, Duration wrong) {
        wrongClocks.put(index, wrong);
        ClusterNode node = nodes.get(index);
        if (node != null) {
            node.watch().clockIsWrongBy(wrong);
        }
    }

    /**
     * Stops a node normally. Its children move to other nodes with their state.
     *
     * @param index the number of the node
     */
    public void stop(int index) {
        if (paused.contains(index)) {
            throw new IllegalStateException("node " + index + " is paused; resume or kill it");
        }
        node(index).running().close();
        nodes.remove(index);
        cuts.removeIf(cut -> cut.contains(index));
        network.unplug(index);
    }

    /**
     * Pauses a node like a process that hangs. Its connections stay open, but they transfer no data. Its children and
     * the internal threads of its supervisor start nothing new. This method waits up to 5 seconds for methods of
     * children that are already running. The threads of Hazelcast and of the application continue. The other nodes
     * remove the node after 5 seconds.
     *
     * @param index the number of the node
     */
    public void pause(int index) {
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

    /**
     * Lets a paused node continue.
     *
     * @param index the number of the node
     */
    public void resume(int index) {
        if (paused.remove(index)) {
            network.release(index);
            database.setPaused(index, false);
            node(index).watch().resume();
        }
    }

    /**
     * Cuts the network between some nodes and all others. Connections between the two sides are closed, and new ones
     * are refused.
     *
     * @param side the numbers of the nodes on one side
     */
    public void partition(int... side) {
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

    /** Ends all partitions. The two sides find each other again after some seconds. */
    public void heal() {
        cuts.clear();
        network.mend();
    }

    /**
     * Loses the next answers of a child, after it has handled the calls. Their callers get an {@code
     * OutcomeUnknownException}. A call with {@code @Once} or a {@code @RequestKey} is repeated instead, and each
     * repetition counts.
     *
     * @param child the name of the child, which need not exist yet
     * @param count how many answers; replaces an earlier count, so 0 ends the losses
     */
    public void loseAnswers(String child, int count) {
        lostAnswers.set(child, count);
    }

    /**
     * Lets the database refuse the next commit of a transactional child, as a deferred constraint would. The turn rolls
     * back, and its caller gets an exception. Each call of this method and the next two hits one commit, in their order.
     *
     * @param child the name of the child, which need not exist yet
     */
    public void failNextCommit(String child) {
        commitFaults.add(child, Fault.REFUSED);
    }

    /**
     * Loses the next commit of a transactional child on its way to the database. The turn rolls back, but the node does
     * not know that, so the child starts again from its row. The caller gets an {@code OutcomeUnknownException}. A call
     * with {@code @Once} or a {@code @RequestKey} is repeated instead.
     *
     * @param child the name of the child, which need not exist yet
     */
    public void loseNextCommit(String child) {
        commitFaults.add(child, Fault.LOST);
    }

    /**
     * Like {@link #loseNextCommit}, but the turn has committed, and only the answer of the database is lost.
     *
     * @param child the name of the child, which need not exist yet
     */
    public void loseNextCommitAnswer(String child) {
        commitFaults.add(child, Fault.ANSWER_LOST);
    }

    /**
     * Waits until a child runs on any node that is not paused.
     *
     * @param name the name of the child
     * @return the child, with the node on which it runs
     */
    public RunningChild awaitRunning(String name) {
        return awaitRunning(name, node -> true, "");
    }

    RunningChild awaitRunning(String name, IntPredicate where, String text) {
        RunningChild[] found = new RunningChild[1];
        Waiting.until(PATIENCE, () -> {
            found[0] = find(name, where);
            return found[0] != null
                    ? ""
                    : "child '%s' does not run %s; its instances were %s".formatted(name, text, log.livesOf(name));
        });
        return found[0];
    }

    private @Nullable RunningChild find(String name, IntPredicate where) {
        for (ClusterNode node : nodes.values()) {
            if (!paused.contains(node.index()) && where.test(node.index())) {
                ChildInfo info = node.supervisor().localChildren().get(name);
                if (info != null
                        && info.status() == ChildStatus.RUNNING
                        && log.living(name, info.incarnation(), node.index()).isPresent()) {
                    return new RunningChild(this, name, node.index(), info.incarnation());
                }
            }
        }
        return null;
    }

    /**
     * Waits until no {@linkplain io.github.distributedsupervisor.DurableMessages durable message} is due, including those
     * that the receivers send meanwhile. Delayed and refused ones do not count.
     *
     * @throws AssertionError when one is a dead letter, or still waits after the cluster's timeout. It names the cause
     */
    public void awaitMessages() {
        Waiting.until(patience, () -> {
            MessageOperations messages = supervisor().operations().messages();
            MessageBacklog backlog;
            try {
                backlog = messages.backlog();
            } catch (SupervisorException e) {
                return e.getMessage();
            }
            if (backlog.deadLetters() > 0) {
                throw new AssertionError("a durable message is a dead letter: " + messages.failed(1));
            }
            return backlog.due() == 0
                    ? ""
                    : backlog.due() + " durable messages are due; these have failed: " + messages.failed(3);
        });
    }

    /**
     * Ends the delay of each durable message that would be due within some time, and {@linkplain #awaitMessages waits} for
     * its delivery. No clock changes.
     *
     * @param time from now on
     */
    public void deliverMessagesDueWithin(Duration time) {
        if (supervisor().operations().messages() instanceof DelayedMessages delayed) {
            delayed.releaseWithin(time);
        }
        awaitMessages();
    }

    /**
     * Waits until the cluster has settled: all nodes that can reach each other form one cluster, and the running
     * children match the records. Each child that should run has exactly one instance, on the node that is in its
     * record. Children that wait for a restart or for a node, sleep, or are in quarantine have none. During a
     * partition, this applies to each side. Where a database decides, one side must be active and the others
     * standbys. Paused nodes are ignored. A node whose supervisor has drained or is closed
     * is only a member of Hazelcast.
     *
     * @throws AssertionError when this takes longer than a minute. The message says what has not settled
     */
    public void awaitSettled() {
        Settlement settlement = new Settlement(nodes(), paused, cuts, log, database::isAvailableFor);
        Waiting.until(patience, settlement::obstacle);
        if (cuts.isEmpty() && paused.isEmpty()) {
            log.reunited();
        }
    }

    /**
     * Ends all partitions, pauses and outages, waits until the cluster has settled, and checks what ran.
     * {@link SupervisorClusterTest} calls this after each test method that succeeded.
     *
     * @throws AssertionError when two instances of a child ran at the same time, an incarnation did not grow, or a
     *     child is lost
     */
    public void verify() {
        heal();
        database.repair();
        Set.copyOf(paused).forEach(this::resume);
        String obstacle = "";
        try {
            awaitSettled();
        } catch (AssertionError e) {
            obstacle = String.valueOf(e.getMessage());
        }
        List<String> wrong = new ArrayList<>(log.violations());
        if (!obstacle.isEmpty()) {
            wrong.add(obstacle);
        }
        failOn(wrong);
    }

    /** Checks what ran until now, without waiting for anything. */
    void verifyWhatRan() {
        failOn(log.violations());
    }

    private static void failOn(List<String> wrong) {
        if (!wrong.isEmpty()) {
            throw new AssertionError(
                    "the check of the cluster after the test found errors:\n  " + String.join("\n  ", wrong));
        }
    }

    LifeLog log() {
        return log;
    }

    /** Terminates all nodes at once. Their children do not move. */
    @Override
    public void close() {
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
