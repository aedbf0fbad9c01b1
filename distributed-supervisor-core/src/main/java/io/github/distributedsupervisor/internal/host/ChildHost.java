package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.RestartBackOff;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.child.Delivery;
import io.github.distributedsupervisor.internal.child.Mailbox;
import io.github.distributedsupervisor.internal.child.ProcessOwner;
import io.github.distributedsupervisor.internal.child.RunningChild;
import io.github.distributedsupervisor.internal.decisions.LocalChild;
import io.github.distributedsupervisor.internal.decisions.RunPlanner;
import io.github.distributedsupervisor.internal.protocol.Envelope;
import io.github.distributedsupervisor.internal.protocol.NodeReply;
import io.github.distributedsupervisor.internal.protocol.NodeRequest;
import io.github.distributedsupervisor.internal.protocol.Reply;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RecordChanges;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.ControlThread;
import io.github.distributedsupervisor.internal.support.EventDispatcher;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.support.Time;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs the children of this node: starts them, restarts them after a crash, and writes each change into their records.
 * A change takes effect only after it was written. All changes are made on the control thread.
 */
public class ChildHost implements Host, ProcessOwner {

    private final ConcurrentMap<String, HostedChild> children = new ConcurrentHashMap<>();
    /** The children that go to sleep when they are idle. */
    final Map<String, HostedChild> maySleep = new ConcurrentHashMap<>();

    private final PastInstances pastInstances = new PastInstances();
    final RecordWriter writer;
    private final CrashRestarts restarts;
    private final OwnEnds ends;
    final AbandonedChildren abandoned;
    private final StuckChildren stuck = new StuckChildren();
    private long stuckLookedForMillis = Long.MIN_VALUE / 2;
    private final ChildCatalog catalog = new ChildCatalog();
    private final BiFunction<ChildRecord, Mailbox, RunningChild> processes;
    public final ChildEvents events;
    private final ControlThread threads;
    private final Time time;
    private final int mailboxCapacity;
    private final SharedSpace mailboxSpace;
    public final Fencing fencing;
    public final ChildStops stops;
    public final SpecUpdates updates;
    final DueRuns dueRuns;
    private final ColdStart coldStart = new ColdStart();
    final RecordChanges records;
    private boolean refusesNew;
    private final ConfirmedChanges confirmed;

    /**
     * The dependencies of the host.
     * @param peers sends a request to another node
     * @param processes creates the process for a record, without starting it
     */
    public record Parts(
            RecordChanges records,
            BiFunction<String, NodeRequest, CompletableFuture<?>> peers,
            BiFunction<ChildRecord, Mailbox, RunningChild> processes,
            EventDispatcher events,
            ControlThread threads,
            Time time,
            Limits limits) {}

    /**
     * The settings that the host needs.
     *
     * @param quorum whether children run only with a quorum
     */
    public record Limits(
            int mailboxCapacity,
            long messageMemory,
            RestartBackOff restartBackOff,
            Duration sweepInterval,
            Duration handoffTimeout,
            Duration drainTimeout,
            boolean quorum) {

        public Limits(Settings all) {
            this(
                    all.mailboxCapacity(),
                    all.messageMemory(),
                    all.restartBackOff(),
                    all.sweepInterval(),
                    all.handoffTimeout(),
                    all.drainTimeout(),
                    all.quorum().isOn());
        }
    }

    public ChildHost(Parts parts) {
        this.records = parts.records();
        this.processes = parts.processes();
        this.events = new ChildEvents(parts.events());
        this.abandoned = new AbandonedChildren(events, parts.threads().control());
        this.threads = parts.threads();
        this.time = parts.time();
        this.mailboxCapacity = parts.limits().mailboxCapacity();
        this.mailboxSpace = new SharedSpace(parts.limits().messageMemory());
        this.restarts = new CrashRestarts(this, threads, time, parts.limits());
        this.fencing = new Fencing(this, threads);
        this.stops = new ChildStops(this, parts);
        this.updates = new SpecUpdates(this, threads, time);
        this.dueRuns =
                new DueRuns(this, threads, time, parts.limits().sweepInterval().toMillis());
        this.writer = new RecordWriter(this, records, threads);
        this.confirmed =
                new ConfirmedChanges(this, records, threads, parts.limits().quorum());
        this.ends = new OwnEnds(this, restarts, confirmed, time);
    }

    // ---- any thread

    @Override
    public void deliver(Envelope envelope, Consumer<Reply> replyTo) {
        HostedChild child = children.get(envelope.name());
        if (child == null) {
            replyTo.accept(Reply.Refused.NOT_HERE);
        } else {
            long now = time.nanos();
            child.touchedMillis = TimeUnit.NANOSECONDS.toMillis(now);
            long expiresAt = now + TimeUnit.MILLISECONDS.toNanos(envelope.remainingMillis());
            child.mailbox.offer(new Delivery(envelope, expiresAt, replyTo));
        }
    }

    /** Forgets a node that has left the cluster, because it sends no more messages. */
    public void forgetSender(String node) {
        children.values().forEach(child -> child.mailbox.forget(node));
    }

    /** Whether this node accepts messages for the child. */
    public boolean hosts(String name) {
        HostedChild child = children.get(name);
        return child != null && !child.leaving() && child.record().phase() != Phase.STOPPING;
    }

    @Override
    public int count() {
        return children.size();
    }

    @Override
    public ChildCatalog catalog() {
        return catalog;
    }

    @Override
    public ColdStart coldStart() {
        return coldStart;
    }

    /** Whether all remaining children have ignored their interruption. */
    public boolean onlyAbandonedLeft() {
        return children.values().stream().allMatch(child -> child.abandoned());
    }

    @Override
    public void lookForStuckChildren() {
        long now = time.millis();
        if (now - stuckLookedForMillis >= StuckChildren.LONG_MILLIS / 6) {
            stuckLookedForMillis = now;
            stuck.look(children::get, now);
        }
    }

    public int stuckChildren() {
        return stuck.count();
    }

    public long abandonedChildren() {
        return abandoned.count();
    }

    @Override
    public List<ChildRecord> records() {
        return children.values().stream().map(child -> child.record()).toList();
    }

    @Override
    public void eachChild(Consumer<HostedChild> action) {
        children.values().forEach(action);
    }

    @Override
    public List<LocalChild> snapshot(Set<String> names) {
        return names.stream()
                .map(children::get)
                .filter(Objects::nonNull)
                .map(HostedChild::snapshot)
                .toList();
    }

    // ---- control thread

    @Override
    public @Nullable HostedChild find(String name) {
        return children.get(name);
    }

    @Override
    public void terminate(String name, @Nullable UUID start, long incarnation, Consumer<NodeReply> replyTo) {
        stops.terminate(name, start, incarnation, replyTo);
    }

    @Override
    public void release(
            String name, long incarnation, @Nullable String target, boolean insist, Consumer<NodeReply> replyTo) {
        stops.release(name, incarnation, target, insist, replyTo);
    }

    @Override
    public void update(HostedChild child, StoredSpec wanted, @Nullable String target, Consumer<NodeReply> replyTo) {
        updates.update(child, wanted, target, replyTo);
    }

    @Override
    public void handOffInTurn(String name, Consumer<NodeReply> replyTo, Consumer<Consumer<NodeReply>> handOff) {
        stops.queue.add(name, replyTo, handOff);
    }

    @Override
    public void passivateIdle() {
        stops.passivateIdle();
    }

    /** Sets the function that names another node for a child whose state cannot be read here, or null for none. */
    public void leavesUnreadableStatesTo(Function<ChildRecord, @Nullable String> nextNode) {
        restarts.nextNode = nextNode;
    }

    /** From now on no child starts here, not even one that was assigned to this node before. */
    public void refuseNew() {
        refusesNew = true;
    }

    /** Ends {@link #refuseNew}. */
    public void acceptNew() {
        refusesNew = false;
    }

    @Override
    public void begin(ChildRecord record, StartReason reason, Consumer<NodeReply> replyTo) {
        if (fencing.isOn()) {
            replyTo.accept(NodeReply.RETRY); // the child would wait here, and may run on another node
            return;
        }
        HostedChild present = children.get(record.name());
        if (present != null) {
            boolean same = present.record().incarnation() >= record.incarnation();
            if (!same || present.leaving()) {
                replyTo.accept(NodeReply.RETRY);
            } else if (present.settled()) {
                replyTo.accept(NodeReply.ok(present.record().incarnation()));
            } else {
                present.addStartWaiter(replyTo);
            }
            return;
        }
        if (refusesNew) {
            renounce(record);
            records.compareAndSet(record, record.released(null, null, time.epochMillis()));
            replyTo.accept(NodeReply.RETRY);
            return;
        }
        Mailbox mailbox = new Mailbox(mailboxCapacity, mailboxSpace);
        HostedChild child = new HostedChild(record, reason, mailbox, newProcess(record, mailbox));
        if (!enters(child)) {
            replyTo.accept(NodeReply.RETRY); // this record is old, and the child may run on another node
            return;
        }
        child.addStartWaiter(replyTo);
        catalog.hosts(record);
        updates.start(child);
    }

    private boolean enters(HostedChild child) {
        synchronized (pastInstances) {
            boolean mayBegin = !hasLeft(child.record());
            if (mayBegin) {
                children.put(child.name, child);
            }
            return mayBegin;
        }
    }

    @Override
    public boolean renounce(ChildRecord record) {
        synchronized (pastInstances) {
            if (children.containsKey(record.name())) {
                return false;
            }
            pastInstances.add(record);
            return true;
        }
    }

    /** Whether an instance has left this node, so that it must not start here again. */
    protected boolean hasLeft(ChildRecord record) {
        return pastInstances.contains(record);
    }

    @Override
    public boolean hasNothingOf(String name) {
        return find(name) == null;
    }

    @Override
    public boolean hadLast(ChildRecord record) {
        return pastInstances.contains(record);
    }

    RunningChild newProcess(ChildRecord record, Mailbox mailbox) {
        return processes.apply(record, mailbox);
    }

    @Override
    public void busy(RunningChild process) {
        stuck.watch(process.name());
    }

    @Override
    public void started(RunningChild process) {
        onControl(
                process,
                child -> change(child, record -> record.running(time.epochMillis()), () -> {
                    if (child.leaving()) {
                        return; // it is being stopped
                    }
                    child.opens(time.millis());
                    process.open();
                    events.started(child, child.takeStartReason());
                    coldStart.begun();
                    child.answerStart(NodeReply.ok(process.incarnation()));
                    child.runDeferred();
                    dueRuns.setAlarm(child);
                }));
    }

    @Override
    public void failedToStart(RunningChild process, Throwable thrown) {
        ends.failedToStart(process, thrown);
    }

    @Override
    public void ended(RunningChild process, StopReason reason, @Nullable Throwable thrown) {
        ends.ended(process, reason, thrown);
    }

    /** Removes a child for good after it has stopped: writes a tombstone. */
    void removeForGood(HostedChild child, @Nullable ChildFailure failure, NodeReply reply) {
        child.leaves();
        change(child, record -> record.removed(failure, time.epochMillis()), () -> {
            child.answerStart(reply);
            forget(child, null);
        });
    }

    /**
     * Removes a child from this node, and returns its waiting messages to their senders.
     *
     * @param betterNode where the senders should look for the child first; null when this is not known
     */
    void forget(HostedChild child, @Nullable String betterNode) {
        child.hasLeft();
        dueRuns.forget(child);
        if (children.remove(child.name, child)) {
            maySleep.remove(child.name);
            pastInstances.add(child.record());
            catalog.left(child.record());
        }
        child.mailbox.seal(betterNode);
        child.answerStart(NodeReply.RETRY);
        child.runDeferred();
    }

    @Override
    public void abandoned(RunningChild process) {
        onControl(process, abandoned::report);
    }

    @Override
    public CompletableFuture<Checkpoint> checkpoint(RunningChild process, byte[] state) {
        return confirmed.change(process, record -> record.checkpointed(state));
    }

    @Override
    public CompletableFuture<Checkpoint> commit(RunningChild process, byte[] state) {
        return confirmed.commit(process, record -> record.checkpointed(state), records.isStored());
    }

    @Override
    public CompletableFuture<Checkpoint> terminating(RunningChild process, byte @Nullable [] receipts) {
        return ends.terminating(process, receipts);
    }

    @Override
    public CompletableFuture<Checkpoint> remind(RunningChild process, String reminder, @Nullable Long due) {
        return confirmed.change(process, record -> record.withSpec(RunPlanner.remind(record.spec(), reminder, due)));
    }

    @Override
    public Map<String, Long> reminders(RunningChild process) {
        HostedChild child = children.get(process.name());
        return child == null ? Map.of() : RunPlanner.reminders(child.record().spec());
    }

    /** @param confirmation see {@link #confirmation} */
    public void confirmsChangesBy(Supplier<CompletableFuture<@Nullable Void>> confirmation) {
        confirmed.confirmBy(confirmation);
    }

    @Override
    public CompletableFuture<@Nullable Void> confirmation() {
        return confirmed.confirmation();
    }

    @Override
    public void stateNotCaptured(RunningChild process, String why) {
        onControl(process, child -> events.stateNotCaptured(child, why));
    }

    @Override
    public void stateUnreadable(RunningChild process, String why) {
        onControl(process, child -> events.stateUnreadable(child, why));
    }

    /** Changes the record of a child after its earlier changes are written, then runs an action. */
    public void change(HostedChild child, UnaryOperator<ChildRecord> update, Runnable then) {
        writer.change(child, update, then, () -> {});
    }

    /** Changes the record of a child that handles messages here. Tells whether it was changed. Any thread. */
    public CompletableFuture<Boolean> changeIfRunning(String name, UnaryOperator<ChildRecord> update) {
        CompletableFuture<Boolean> changed = new CompletableFuture<>();
        threads.control().execute(() -> {
            HostedChild child = children.get(name);
            if (child == null || !child.is(HostedChild.Stage.RUNNING)) {
                changed.complete(false);
            } else {
                change(child, update, () -> changed.complete(true), () -> changed.complete(false));
            }
        });
        return changed;
    }

    @Override
    public void changeRuns(HostedChild child, UnaryOperator<StoredSpec> update, Runnable then, Runnable otherwise) {
        Runnable changed = () -> {
            dueRuns.setAlarm(child);
            then.run();
        };
        change(child, record -> record.withSpec(update.apply(record.spec())), changed, otherwise);
    }

    @Override
    public void change(HostedChild child, UnaryOperator<ChildRecord> update, Runnable then, Runnable otherwise) {
        writer.change(child, update, then, otherwise);
    }

    void onControl(RunningChild process, Consumer<HostedChild> action) {
        threads.control().execute(() -> {
            HostedChild child = children.get(process.name());
            if (child != null && child.isCurrent(process)) {
                action.accept(child);
            }
        });
    }

    /** Interrupts the remaining children and answers their callers, because the supervisor is closed. Any thread. */
    public void close() {
        for (HostedChild child : children.values()) {
            child.mailbox.seal(null);
            child.mailbox.giveUpTakenCall("the supervisor of its node was closed before the child answered");
            child.process().hurry();
        }
    }

    /** The children at this moment. */
    public List<HostedChild> all() {
        return List.copyOf(children.values());
    }
}
