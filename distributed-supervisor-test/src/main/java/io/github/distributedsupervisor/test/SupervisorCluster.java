package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.bridge.DelayedMessages;
import io.github.distributedsupervisor.internal.bridge.OperatorAccess;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.test.internal.database.MemoryDatabase;
import io.github.distributedsupervisor.test.internal.node.NodeLauncher;
import io.github.distributedsupervisor.test.internal.transactions.CommitFaults.Fault;
import io.github.distributedsupervisor.test.internal.witness.LifeLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of real nodes in this JVM. A test can kill, stop and pause the nodes, and cut the network between them. The
 * nodes are numbered from 0 in the order in which they were started. A node keeps its number when it is started again.
 * For use by one thread at a time.
 *
 * <p>In an application with tenants, {@code cart:42} means the cart of the test's tenant, and {@link EntityName#ofTenant} names that
 * of any tenant. The methods that wait or verify look at the children and messages of all tenants.
 *
 * <p>All operations are in this one class, because a test gets it as a single parameter.
 */
public final class SupervisorCluster implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** How long the cluster may take to settle. */
    Duration patience = PATIENCE;

    final MemoryDatabase database = new MemoryDatabase();
    private final ClusterNodes nodes;

    SupervisorCluster(NodeLauncher launcher, ClusterConfigurer configurer, @Nullable Duration outageTolerance) {
        this.nodes = new ClusterNodes(launcher, configurer, database, outageTolerance);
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
        return nodes.node(index);
    }

    /**
     * The running nodes, including paused ones.
     *
     * @return the nodes, sorted by their numbers
     */
    public List<ClusterNode> nodes() {
        return nodes.all();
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
        return nodes.awake().stream()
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
        return new SharedDatabase(database, nodes::losesDatabase);
    }

    /**
     * Starts one more node.
     *
     * @return the new node, which is ready to run children
     */
    public ClusterNode start() {
        return nodes.start();
    }

    /**
     * Starts a node again that was killed or stopped. It keeps its number and name.
     *
     * @param index the number of the node
     * @return the node, which is ready to run children
     */
    public ClusterNode start(int index) {
        return nodes.start(index);
    }

    /**
     * Lets a node crash: its connections are closed, and its children do nothing more. The node has no process of its
     * own. So a method of a child that is already running continues until it returns, and the other beans of a Spring
     * application exist until the test ends. Without a database, its lock file proves the death to the other nodes.
     *
     * @param index the number of the node
     */
    public void kill(int index) {
        nodes.kill(index);
    }

    /** Shifts the clock of a node, now and when the node is started again. */
    void setClock(int index, Duration wrong) {
        nodes.setClock(index, wrong);
    }

    /**
     * Stops a node normally. Its children move to other nodes with their state.
     *
     * @param index the number of the node
     */
    public void stop(int index) {
        nodes.stop(index);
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
        nodes.pause(index);
    }

    /**
     * Lets a paused node continue.
     *
     * @param index the number of the node
     */
    public void resume(int index) {
        nodes.resume(index);
    }

    /**
     * Cuts the network between some nodes and all others. Connections between the two sides are closed, and new ones
     * are refused.
     *
     * @param side the numbers of the nodes on one side
     */
    public void partition(int... side) {
        nodes.partition(side);
    }

    /** Ends all partitions. The two sides find each other again after some seconds. */
    public void heal() {
        nodes.heal();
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
        nodes.lostAnswers.set(nodes.nameOf(child), count);
    }

    /**
     * Lets the database refuse the next commit of a transactional child, as a deferred constraint would. The turn rolls
     * back, and its caller gets an exception. Each call of this method and the next two hits one commit, in their order.
     *
     * @param child the name of the child, which need not exist yet
     */
    public void failNextCommit(String child) {
        nodes.commitFaults.add(nodes.nameOf(child), Fault.REFUSED);
    }

    /**
     * Loses the next commit of a transactional child on its way to the database. The turn rolls back, but the node does
     * not know that, so the child starts again from its row. The caller gets an {@code OutcomeUnknownException}. A call
     * with {@code @Once} or a {@code @RequestKey} is repeated instead.
     *
     * @param child the name of the child, which need not exist yet
     */
    public void loseNextCommit(String child) {
        nodes.commitFaults.add(nodes.nameOf(child), Fault.LOST);
    }

    /**
     * Like {@link #loseNextCommit}, but the turn has committed, and only the answer of the database is lost.
     *
     * @param child the name of the child, which need not exist yet
     */
    public void loseNextCommitAnswer(String child) {
        nodes.commitFaults.add(nodes.nameOf(child), Fault.ANSWER_LOST);
    }

    /**
     * Waits until a child runs on any node that is not paused.
     *
     * @param name the name of the child
     * @return the child, with the node on which it runs
     */
    public RunningChild awaitRunning(String name) {
        return awaitRunning(nodes.nameOf(name), node -> true, "");
    }

    RunningChild awaitRunning(String name, IntPredicate where, String text) {
        RunningChild[] found = new RunningChild[1];
        Waiting.until(PATIENCE, () -> {
            found[0] = find(name, where);
            return found[0] != null
                    ? ""
                    : "child '%s' does not run %s; its instances were %s".formatted(name, text, log().livesOf(name));
        });
        return found[0];
    }

    private @Nullable RunningChild find(String name, IntPredicate where) {
        for (ClusterNode node : nodes.awake()) {
            if (where.test(node.index())) {
                ChildInfo info =
                        OperatorAccess.get(node.supervisor()::localChildren).get(name);
                if (info != null
                        && info.status() == ChildStatus.RUNNING
                        && log().living(name, info.incarnation(), node.index()).isPresent()) {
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
        OperatorAccess.run(this::awaitMessagesOfAll);
    }

    private void awaitMessagesOfAll() {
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
        Settlement settlement = new Settlement(nodes, database::isAvailableFor);
        Waiting.until(patience, () -> OperatorAccess.get(settlement::obstacle));
        if (nodes.areTogether()) {
            log().reunited();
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
        nodes.resumeAll();
        String obstacle = "";
        try {
            awaitSettled();
        } catch (AssertionError e) {
            obstacle = String.valueOf(e.getMessage());
        }
        List<String> wrong = new ArrayList<>(log().violations());
        if (!obstacle.isEmpty()) {
            wrong.add(obstacle);
        }
        failOn(wrong);
    }

    /** Checks what ran until now, without waiting for anything. */
    void verifyWhatRan() {
        failOn(log().violations());
    }

    private static void failOn(List<String> wrong) {
        if (!wrong.isEmpty()) {
            throw new AssertionError(
                    "the check of the cluster after the test found errors:\n  " + String.join("\n  ", wrong));
        }
    }

    LifeLog log() {
        return nodes.log;
    }

    /** Terminates all nodes at once. Their children do not move. */
    @Override
    public void close() {
        nodes.close();
    }
}
