package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.HazelcastEvents;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.host.ChildDescriptions;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.support.EventDispatcher;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.topics.Topics;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Attaches, joins, pauses, drains and closes this node, and waits for each of these steps. */
final class NodeRuntime implements LocalNode {

    private static final Logger LOG = LogText.logger(NodeRuntime.class);
    /** Longer than all time limits of a node's start together. */
    private static final long JOIN_MILLIS = 5_000;

    private static final int LEASES_TO_JOIN = 5;

    private static final long TERMINATION_MILLIS = 1_000;

    private static final long LONG_WARM_UP_MILLIS = 60_000;

    private static final long LAST_SAVES_MILLIS = 5_000;
    private static final long LAST_CASTS_MILLIS = 2_000;
    private static final long STEP_MILLIS = 20;
    /** An application without open requests drains its node before the first save. */
    private static final long FIRST_SAVE_MILLIS = 100;

    private static final long LOOK_MILLIS = 500;
    private static final long SAVE_MILLIS = 1_000;
    /** By how much a drain can exceed its timeout. */
    private static final long FAREWELL_MILLIS = 10_000;

    private static final String IS_STOPPED = "its application context is stopped or paused";

    private final NodeContext context;
    private final NodeDirectory directory;
    private final EventDispatcher events;
    private final Settings settings;
    private final ChildHost host;
    private final NodeParts node;
    private final HostList hostList;
    private final Topics topics;

    private final Executor changes;

    private final AtomicBoolean joined = new AtomicBoolean();
    private final AtomicBoolean closed;
    private volatile @Nullable HazelcastEvents hazelcastEvents;
    private volatile boolean drained;

    /** Whether this node rests only because its application is stopped. Guarded by this object. */
    private boolean paused;

    /** The drain that has begun while the application still served requests. Guarded by this object. */
    private @Nullable CompletableFuture<Boolean> earlyDrain;
    /** The nodes that were ready when that was tried. Guarded by this object. */
    private final Set<String> successors = new HashSet<>();

    private final AtomicBoolean shutdownBegun = new AtomicBoolean();

    /** @param closed set when the node is closed */
    NodeRuntime(NodeParts node, HostList hostList, Topics topics, EventDispatcher events, AtomicBoolean closed) {
        this.node = node;
        this.context = node.context();
        this.directory = context.directory();
        this.settings = context.settings();
        this.host = node.host();
        this.hostList = hostList;
        this.topics = topics;
        this.events = events;
        this.closed = closed;
        this.changes = context.threads().ownThread("leave");
    }

    /** From now on the node can communicate with the others, but takes no children. */
    void attach() {
        await(node.announce(), JOIN_MILLIS);
    }

    /** Follows the members and partitions until this node is closed. */
    void listenToHazelcast(Runnable onChange) {
        hazelcastEvents = new HazelcastEvents(context, node.lost(), onChange);
    }

    @Override
    public boolean hasJoined() {
        return joined.get();
    }

    /** Lets this node take part. It takes children, unless the settings exclude it. */
    @Override
    public void join() {
        if (closed.get()) {
            throw new IllegalStateException("the supervisor is closed");
        }
        directory.requireSameSettings();
        if (joined.compareAndSet(false, true)) {
            if (!settings.eventsSuppressed()) {
                listenToHazelcast(node.checks()::look);
            }
            boolean takesChildren = hostList.includesThisNode();
            hostList.report();
            node.declarations().begin();
            node.merge().listen();
            await(node.join(takesChildren), joinMillis());
            if (!context.leases().isAdmitted()) {
                return; // a standby has said why it runs no children
            }
            if (!context.leases().holds()) {
                LOG.info(
                        "this node runs no children yet: {}",
                        Objects.requireNonNullElse(directory.shortage(), "no other node has confirmed it"));
            }

            awaitTakeover();
        }
    }

    private long joinMillis() {
        return JOIN_MILLIS + LEASES_TO_JOIN * settings.lease().toMillis();
    }

    @Override
    public void beginWarmUp() {
        if (joined.get()) {
            return; // the application has built and joined it by itself
        }
        directory.beginWarmUp();
        context.threads().timer().after(LONG_WARM_UP_MILLIS, () -> {
            if (!closed.get() && directory.own().warmsUp()) {
                LOG.info(
                        "the application is not ready after a minute, perhaps because a runner has not returned. Until then,"
                                + " this node runs only the children that no ready node can run");
            }
        });
    }

    @Override
    public void endWarmUp() {
        if (!closed.get() && directory.own().warmsUp()) {
            await(directory.endWarmUp(), TERMINATION_MILLIS);
        }
    }

    @Override
    public synchronized boolean pause(Duration timeout) {
        if (shutdownBegun.get()) {
            return drain(timeout);
        }
        if (!joined.get() || closed.get()) {
            return true;
        }
        boolean emptied = true;
        if (!drained && hostList.includesThisNode()) {
            paused = true;
            emptied = handOffChildren(timeout, "drain", () -> node.drain().pause(timeout));
            node.declarations().end();
            // a record may still name this node after a failure, and only a node with a lease can give it up
            if (emptied && context.saves().outage() == null && context.leases().holds()) {
                node.keeper().policy.retire(false);
            }
        }
        directory.setStopped(true);
        return emptied;
    }

    /** A node that was drained before its pause stays so. */
    @Override
    public synchronized void resume() {
        directory.setStopped(false);
        if (paused && !closed.get() && !shutdownBegun.get() && context.leases().memberRuns()) {
            paused = false;
            node.declarations().begin();
            takeAgain();
            await(node.keeper().policy.comeBack(), joinMillis());
        }
    }

    /** Waits for the leases of lost predecessors, so that the first requests need not. */
    private void awaitTakeover() {
        Authority guard = context.guard();
        long hold = Authority.holdOf(settings.lease()).toMillis();
        awaitWhile(() -> guard.waitMillis(hold) > 0, hold);
    }

    static void await(CompletableFuture<?> answers, long millis) {
        try {
            answers.get(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("a step did not finish within {} ms; the next sweep repeats what is needed", millis, e);
        }
    }

    /** Moves the children away as soon as another node is ready, and saves their states until then. Does not wait. */
    @Override
    public void beginShutdown() {
        if (joined.get() && !closed.get() && shutdownBegun.compareAndSet(false, true)) {
            inBackground(this::leaveEarly);
            context.threads().control().after(FIRST_SAVE_MILLIS, this::saveAndLookAgain);
        }
    }

    private void saveAndLookAgain() {
        if (closed.get() || !context.leases().memberRuns()) {
            return;
        }
        context.threads().control().after(SAVE_MILLIS, this::saveAndLookAgain);
        if (context.leases().holds()) {
            host.stops().saveStates();
        }
        if (!drained) {
            inBackground(this::leaveEarly);
        }
    }

    private synchronized void leaveEarly() {
        if (drained || closed.get() || !context.leases().memberRuns() || directory.state() != NodeState.READY) {
            return;
        }
        Set<String> others = directory.view().successors();
        boolean first = successors.isEmpty();
        if (!successors.addAll(others)) {
            return; // nodes that stop together must not offer their children to each other again and again
        }
        if (first) {
            await(directory.announceTermination("drain", statuses()), TERMINATION_MILLIS);
        }
        CompletableFuture<Boolean> begun = node.drain().beginWhileServing(settings.drainTimeout());
        await(begun, settings.drainTimeout().toMillis() + FAREWELL_MILLIS);
        if (begun.getNow(false)) {
            drained = true;
            earlyDrain = node.drain()
                    .runWhileServing()
                    .whenCompleteAsync(
                            (empty, failure) -> {
                                node.declarations().end();
                                if (onlySends()) {
                                    node.keeper().policy.retire(false);
                                }
                            },
                            Runnable::run);
        }
    }

    @Override
    public boolean onlySends() {
        return drained && directory.state() == NodeState.ABSENT;
    }

    /** Moves all children and partitions to other nodes. Returns whether all children left in time. */
    @Override
    public synchronized boolean drain(Duration timeout) {
        paused = false;
        boolean emptied = leave(timeout, true, "drain");
        node.declarations().end();
        node.keeper().policy.retire(false);
        return emptied;
    }

    /**
     * Moves all children to other nodes. This node takes none until {@link #undrain}. It keeps its partitions, because
     * Hazelcast can fail to give them back.
     */
    private synchronized void rest() {
        if (joined.get() && !drained) {
            Duration timeout = settings.drainTimeout();
            handOffChildren(timeout, "drain", () -> node.drain().rest(timeout));
            NodeState state = directory.state(); // it is ready again when no other node could take its children
            drained = state != NodeState.READY && state != NodeState.HANGING;
        }
    }

    private synchronized void undrain() {
        if (isResting() && !closed.get() && !directory.isStopped()) {
            takeAgain();
        }
    }

    private void takeAgain() {
        await(node.drain().takeAgain(), JOIN_MILLIS);
        drained = false;
    }

    private boolean isResting() {
        return directory.state() == NodeState.RESTING;
    }

    /** Handles a request of another node to let this one take children again. */
    void undrainAsAsked(Consumer<NodeReply> replyTo) {
        if (directory.isStopped()) {
            replyTo.accept(NodeReply.declined(IS_STOPPED));
            return;
        }
        if (!isResting() || shutdownBegun.get()) {
            replyTo.accept(NodeReply.declined(
                    drained
                            ? "it is still moving its children away, or its application is shutting down"
                            : "it was not drained"));
            return;
        }
        inBackground(this::undrain);
        replyTo.accept(NodeReply.ok(0));
    }

    /** Handles a request of another node to drain this one. */
    void drainAsAsked(Consumer<NodeReply> replyTo) {
        if (directory.isStopped()) {
            replyTo.accept(NodeReply.declined(IS_STOPPED));
            return;
        }
        if (isAlone() && !drained) {
            replyTo.accept(NodeReply.declined("no other node could take its children"));
            return;
        }
        inBackground(this::rest);
        inBackground(() -> whenRestingAlone(() -> LOG.warn("no child can run: {}", HostList.ONLY_DRAINED)));
        replyTo.accept(NodeReply.ok(0));
    }

    /** Whether no other node could take the children of this one. */
    private boolean isAlone() {
        return directory.view().readyNodes().stream().allMatch(directory.self()::equals);
    }

    private void inBackground(Runnable change) {
        changes.execute(() -> {
            try {
                change.run();
            } catch (RuntimeException e) {
                LOG.error("this node could not be drained, or take children again", e);
            }
        });
    }

    /**
     * Drains this node after a fatal error of the JVM, for as long as another node can take its children. Also calls the
     * uncaught-exception handler, in which an application can end the process.
     */
    void withdraw(VirtualMachineError error) {
        boolean alone = isAlone();
        LOG.error(
                "a child caused a fatal error of the JVM; {}",
                alone
                        ? "this node keeps its children, because no other node can take them"
                        : "this node moves its children to other nodes",
                error);
        if (!alone && !drained) {
            inBackground(this::rest);
            inBackground(() -> whenRestingAlone(this::resumeAfterError));
        }
        Thread current = Thread.currentThread();
        current.getUncaughtExceptionHandler().uncaughtException(current, error);
    }

    /** Takes children again when the other nodes are gone, because nothing would run until a restart. */
    private void resumeAfterError() {
        LOG.warn("this node takes children again despite its fatal error, because no other node can");
        undrain();
    }

    /** Runs an action once, if the other nodes go while this one is drained. */
    private void whenRestingAlone(Runnable action) {
        if (!isResting() || closed.get() || shutdownBegun.get()) {
            return;
        }
        if (isAlone() && !directory.isStopped()) {
            action.run();
        } else {
            context.threads().timer().after(LOOK_MILLIS, () -> inBackground(() -> whenRestingAlone(action)));
        }
    }

    @Override
    public boolean isDrained() {
        return drained;
    }

    private boolean leave(Duration timeout, boolean withPartitions, String reason) {
        if (joined.get()) {
            context.threads().timer().after(STEP_MILLIS, this::leaveDespiteOutage);
        }
        CompletableFuture<Boolean> early = earlyDrain;
        if (early != null) {
            earlyDrain = null;
            node.drain().endServing(timeout);
            awaitEnd(early, timeout);
        }
        if (isResting()) {
            await(node.drain().leave(), FAREWELL_MILLIS);
        }
        if (!joined.get() || drained) {
            return host.count() == 0;
        }
        return handOffChildren(timeout, reason, () -> node.drain().run(timeout, withPartitions));
    }

    /** Without the database, the children whose changes it has are left to a failover. */
    private void leaveDespiteOutage() {
        context.upkeep().giveUpStatusWrites();
        if (!closed.get() && (host.count() > 0 || context.upkeep().storeReport().unsaved() > 0)) {
            context.threads().timer().after(STEP_MILLIS, this::leaveDespiteOutage);
        }
    }

    private boolean handOffChildren(Duration timeout, String reason, Supplier<CompletableFuture<Boolean>> drain) {
        drained = true;
        if (!context.hazelcast().getLifecycleService().isRunning()) {
            LOG.warn(
                    "Hazelcast stopped before the supervisor: its {} children are stopped without a handoff",
                    host.count());
            context.threads().control().execute(() -> host.all().forEach(host.stops()::stopReplaced));
            return false;
        }
        if (successors.isEmpty()) { // otherwise they were told when the shutdown began
            await(directory.announceTermination(reason, statuses()), TERMINATION_MILLIS);
        }
        return awaitEnd(drain.get(), timeout);
    }

    private boolean awaitEnd(CompletableFuture<Boolean> emptied, Duration timeout) {
        await(emptied, 2 * timeout.toMillis() + FAREWELL_MILLIS);
        if (!emptied.isDone()) {
            node.drain().stopAll(); // the wait was interrupted
        }
        saveRest();
        return !emptied.isCompletedExceptionally() && emptied.getNow(false);
    }

    static void awaitWhile(BooleanSupplier condition, long millis) {
        long deadline = Time.SYSTEM.millis() + millis;
        try {
            while (condition.getAsBoolean() && Time.SYSTEM.millis() < deadline) {
                Thread.sleep(STEP_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void saveRest() {
        awaitWhile(() -> context.upkeep().storeReport().unsaved() > 0, LAST_SAVES_MILLIS);
        long unsaved = context.upkeep().storeReport().unsaved();
        if (unsaved > 0) {
            LOG.error(
                    "the store does not have the last changes of {} children; they are lost if all nodes end before one of them"
                            + " changes again",
                    unsaved);
        }
    }

    private Map<String, ChildStatus> statuses() {
        Map<String, ChildStatus> statuses = new HashMap<>();
        host.records().forEach(record -> statuses.put(record.name(), ChildDescriptions.statusOf(record)));
        return statuses;
    }

    /**
     * False while a busy child is still here. When the Hazelcast member has ended, the others take such a child over.
     */
    @Override
    public boolean hasNothingToHandOff() {
        return host.count() == 0 || !context.leases().memberRuns();
    }

    /** Moves all children to other nodes and stops everything except the threads. False when it was closed already. */
    @Override
    public boolean close(BooleanSupplier castsAreUnsent) {
        return close(castsAreUnsent, LAST_CASTS_MILLIS);
    }

    /** Closes this node, and waits so long for its unsent casts. */
    synchronized boolean close(BooleanSupplier castsAreUnsent, long castsMillis) {
        if (closed.get()) {
            return false;
        }
        leave(settings.drainTimeout(), false, "close");
        if (context.leases().memberRuns()) { // otherwise the children had no time to stop, which was logged
            host.stops().reportBusyChildren();
        }
        // the casts in the mailboxes of this node have returned to their senders, and some of them to this node
        awaitWhile(() -> castsAreUnsent.getAsBoolean() && context.leases().memberRuns() && !isAlone(), castsMillis);
        awaitWhile(() -> topics.close() && context.leases().memberRuns(), LAST_CASTS_MILLIS);
        await(
                node.keeper().policy.retire(true),
                context.saves().outage() == null ? settings.lease().toMillis() : 0);
        closed.set(true);
        directory.setStopped(false); // callers must not be told to start it again
        HazelcastEvents listening = hazelcastEvents;
        if (listening != null) {
            listening.close();
        }
        try {
            node.keeper().close();
            if (joined.get()) {
                node.loop().close();
                node.merge().close();
            }
            context.transport().detach();
            events.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return true;
    }
}
