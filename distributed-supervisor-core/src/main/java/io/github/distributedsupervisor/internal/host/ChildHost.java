package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.placement.decisions.LocalChild;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RecordSaves;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.mailbox.Delivery;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import io.github.distributedsupervisor.internal.turn.mailbox.MailboxAlarm;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The entrance to the children of this node. It admits children and delivers their messages. */
public class ChildHost {

    private static final Logger LOG = LogText.logger(ChildHost.class);

    public final ChildEvents events;
    public final Receivers receivers;
    public final FailureReports failedMessages;

    private final DueRuns dueRuns;
    private final RecordSaves records;
    private final HostParts parts;
    private final Time time;
    private final HostedChildren children;
    private final SharedSpace mailboxSpace;
    private final ChildWriter.Services writing;
    private final ChildLife life;
    private final ChildStops stops;
    private final LeaseStops leaseStops;
    private final CallerMoves callerMoves;
    private final StuckChildren stuck = new StuckChildren();
    private long stuckLookedForMillis = Long.MIN_VALUE / 2;
    private boolean refusesNew;
    private volatile Runnable closing = () -> {};

    public ChildHost(HostParts parts) {
        Settings settings = parts.settings();
        this.parts = parts;
        this.records = parts.records();
        this.children = new HostedChildren(new ChildCatalog(parts.node(), records::sleeping));
        this.time = parts.time();
        this.receivers = new Receivers(parts);
        this.failedMessages = new FailureReports(LOG, time, parts.events());
        this.events = new ChildEvents(parts.events());
        this.mailboxSpace = new SharedSpace(settings.messageMemory());
        this.dueRuns = new DueRuns(
                records,
                events,
                parts.threads(),
                time,
                settings.sweepInterval().toMillis(),
                parts.node()::announcesRuns);
        Confirmations confirmations = new Confirmations(
                records, parts.node()::confirmation, parts.threads().timer());
        this.writing = new ChildWriter.Services(
                records, confirmations, children.catalog, parts.threads().control(), time, new AfterWrites());
        this.life = new ChildLife(
                parts,
                children,
                dueRuns,
                events,
                failedMessages,
                created -> newOwner(new ProcessEvents.Parts(parts, children, created, stuck, receivers, LOG)));
        this.stops = new ChildStops(parts, children, life, dueRuns);
        this.leaseStops = new LeaseStops(parts, children, life, dueRuns);
        this.callerMoves = new CallerMoves(parts, stops);
    }

    /** Called by the constructor. The test kit overrides it, to hear how its child ends. */
    protected ProcessEvents newOwner(ProcessEvents.Parts shared) {
        return new ProcessEvents(shared);
    }

    public UnsavedStates newUnsavedStates(NodeContext context) {
        return new UnsavedStates(context, children, life.fencing);
    }

    public RecordRepair newRecordRepair(NodeContext context) {
        return new RecordRepair(context, children, life);
    }

    // ---- any thread

    /** Puts a message into a child's mailbox, or refuses it. */
    public void deliver(Envelope envelope, Consumer<Reply> replyTo) {
        HostedChild child = children.find(envelope.name());
        if (child == null || child.lacksLease() || envelope.isOlderThan(child.claimedAt)) {
            replyTo.accept(Reply.Refused.NOT_HERE);
        } else {
            long now = time.nanos();
            child.touchedMillis = TimeUnit.NANOSECONDS.toMillis(now);
            if (callerMoves.movesFor(child, envelope.sender(), TimeUnit.NANOSECONDS.toMillis(now), replyTo)) {
                return;
            }
            long expiresAt = now + TimeUnit.MILLISECONDS.toNanos(envelope.remainingMillis());
            child.mailbox.offer(new Delivery(envelope, expiresAt, replyTo));
        }
    }

    /** Forgets a node that has left the cluster, because it sends no more messages. */
    public void forgetSender(String node) {
        children.view().forEach(child -> child.mailbox.forget(node));
    }

    /** Whether this node accepts messages for the child. */
    public boolean hosts(String name) {
        HostedChild child = children.find(name);
        return child != null
                && !child.leaving()
                && !child.lacksLease()
                && child.record().phase() != Phase.STOPPING;
    }

    public @Nullable HostedChild find(String name) {
        return children.find(name);
    }

    public int count() {
        return children.view().size();
    }

    /** The memory that all mailboxes of this node share. */
    public SharedSpace mailboxSpace() {
        return mailboxSpace;
    }

    public ChildCatalog catalog() {
        return children.catalog;
    }

    public ColdStart coldStart() {
        return life.coldStart;
    }

    /** Takes the requests that make children leave. */
    public ChildStops stops() {
        return stops;
    }

    public LeaseStops leaseStops() {
        return leaseStops;
    }

    /** Whether no child runs here that needs the lease of this node, except those that have ignored their interruption. */
    public boolean needsNoLease() {
        return children.view().stream().allMatch(child -> child.abandoned() || !child.needsLeaseOfNode());
    }

    /** Whether all remaining children have ignored their interruption. */
    public boolean onlyAbandonedLeft() {
        return children.view().stream().allMatch(HostedChild::abandoned);
    }

    /** Looks for stuck children, at most every 5 seconds. Must not run on two threads at the same time. */
    public void lookForStuckChildren() {
        long now = time.millis();
        if (now - stuckLookedForMillis >= StuckChildren.LONG_MILLIS / 6) {
            stuckLookedForMillis = now;
            stuck.look(children::find, now);
            failedMessages.summarize();
        }
    }

    /** Returns for how many milliseconds each stuck child has been busy, by its name. */
    public Map<String, Long> stuckChildren() {
        return stuck.millisByName();
    }

    /** Returns for how long the oldest run of each type has been due that waits for its retry, or for a restart. */
    public Map<String, Duration> failingRuns() {
        long now = time.epochMillis();
        Map<String, Duration> ages = new HashMap<>();
        for (HostedChild child : children.view()) {
            StoredSpec.PlannedRun first = child.record().phase() == Phase.RESTARTING
                    ? RunPlanner.first(child.record().spec())
                    : null;
            long since = Math.min(child.failingSince, first == null ? Long.MAX_VALUE : first.next());
            if (since <= now) {
                ages.merge(
                        child.record().spec().type(),
                        Duration.ofMillis(now - since),
                        BinaryOperator.maxBy(Duration::compareTo));
            }
        }
        return ages;
    }

    /** Lets a listener that runs here read its events, without a message. Returns false for any other child. */
    public boolean hintListener(String name) {
        HostedChild child = find(name);
        if (child == null || child.leaving() || !child.process().hintListener()) {
            return false;
        }
        child.touchedMillis = TimeUnit.NANOSECONDS.toMillis(time.nanos());
        child.ownBuildMillis = child.touchedMillis;
        return true;
    }

    /** See {@link RunningChild#recall}. Empty unless the type is a listener that runs here. */
    public Map<String, Long> recallEvents(String type, String publisher) {
        HostedChild listener = find(type + ":" + DurableListener.ID);
        return listener == null ? Map.of() : listener.process().recall(publisher);
    }

    public long abandonedChildren() {
        return life.abandoned.count();
    }

    /** The records of this node's children, as it knows them. */
    public List<ChildRecord> records() {
        return children.view().stream().map(HostedChild::record).toList();
    }

    /** Runs an action for each child, without copying them into a list. */
    public void eachChild(Consumer<HostedChild> action) {
        children.view().forEach(action);
    }

    /** Describes the children with these names as they are now. */
    public List<LocalChild> snapshot(Set<String> names) {
        return names.stream()
                .map(children::find)
                .filter(Objects::nonNull)
                .map(HostedChild::snapshot)
                .toList();
    }

    /**
     * Makes sure that an instance which was assigned to this node does not start here any more. Returns false when a
     * child with this name is already here.
     */
    public boolean renounce(ChildRecord record) {
        return children.renounce(record);
    }

    /**
     * Whether no child with this name is here. Checked before a record is removed, because a child may have arrived
     * since that was decided.
     */
    public boolean hasNothingOf(String name) {
        return find(name) == null;
    }

    /** Whether the instance of this record, which has ended, ran on this node. */
    public boolean hadLast(ChildRecord record) {
        return children.had(record);
    }

    /** The record with which this node claims or creates a child. Null if that needs a short lease, and this node has none now. */
    public @Nullable ChildRecord withPromise(ChildRecord claimed) {
        ShortLeases.Own own = parts.node().shortLeases().own();
        LeasePromise promise = parts.node().promiseOf(claimed.spec().type(), own == null ? "" : own.id());
        if (promise == null) {
            return claimed;
        }
        return own != null && own.lease().holds() ? LeasePromise.promised(claimed, promise.text()) : null;
    }

    /** As what a short lease holds the children of a type here; null if none does. */
    public LeasePromise.@Nullable Kind leasedAs(String type) {
        LeasePromise promise = parts.node().promiseOf(type, "");
        return promise == null ? null : promise.kind();
    }

    /** Completes when this node had its lease at the time of the call. It may never complete. */
    public CompletableFuture<@Nullable Void> confirmation() {
        return parts.node().confirmation();
    }

    /** Changes the record of a child that handles messages here. Tells whether it was changed. Any thread. */
    public CompletableFuture<Boolean> changeIfRunning(String name, UnaryOperator<ChildRecord> update) {
        CompletableFuture<Boolean> changed = new CompletableFuture<>();
        parts.threads().control().execute(() -> {
            HostedChild child = children.find(name);
            if (child == null || !child.is(HostedChild.Stage.RUNNING)) {
                changed.complete(false);
            } else {
                change(child, update, () -> changed.complete(true), () -> changed.complete(false));
            }
        });
        return changed;
    }

    /** For the events that this node runs without a child. */
    public ProcessOwner owner() {
        return life.owner;
    }

    /** Lets {@link #close} interrupt those too. */
    public void onClose(Runnable action) {
        closing = action;
    }

    /** Interrupts the remaining children and answers their callers, because the supervisor is closed. Any thread. */
    public void close() {
        closing.run();
        failedMessages.summarizeNow();
        for (HostedChild child : children.view()) {
            child.mailbox.seal(null);
            child.mailbox.giveUpTakenCall("the supervisor of its node was closed before the child answered");
            child.process().hurry();
        }
    }

    /** The children at this moment. */
    public List<HostedChild> all() {
        return children.all();
    }

    // ---- control thread

    /**
     * Gives a settled child another spec.
     *
     * @param target the node for its next instance, if it needs one; null when it cannot or must not run
     */
    public void update(HostedChild child, StoredSpec wanted, @Nullable String target, Consumer<NodeReply> replyTo) {
        life.update(child, wanted, target, replyTo);
    }

    /** From now on no child starts here, not even one that was assigned to this node before. */
    public void refuseNew() {
        refusesNew = true;
    }

    public boolean refusesNew() {
        return refusesNew;
    }

    /** Ends {@link #refuseNew}. */
    public void acceptNew() {
        refusesNew = false;
    }

    /** Whether the child may not be claimed here now, because other nodes may take it. */
    public boolean isFenced(ChildRecord record) {
        return life.fencing.stopsItsKind(record);
    }

    /** Starts a child whose record names this node. Replies when {@code onStart} has returned. */
    public void begin(ChildRecord record, StartReason reason, Consumer<NodeReply> replyTo) {
        begin(record, reason, false, replyTo);
    }

    /**
     * The same for a claim.
     *
     * @param afterOwn whether the instance before was one of this process, so that no process has died
     */
    public void begin(ChildRecord record, StartReason reason, boolean afterOwn, Consumer<NodeReply> replyTo) {
        Lease lease = life.fencing.leaseOf(record); // first, because it can be given up at any moment
        if (life.fencing.stops(record)) {
            replyTo.accept(NodeReply.RETRY); // the child would wait here, and may run on another node
            return;
        }
        HostedChild present = children.find(record.name());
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
            var unused = records.compareAndSet(record, record.released(null, null, time.epochMillis()));
            replyTo.accept(NodeReply.RETRY);
            return;
        }
        Mailbox mailbox = new Mailbox(
                parts.settings().mailboxCapacity(),
                mailboxSpace,
                new MailboxAlarm(parts.threads().timer(), time));
        HostedChild child = new HostedChild(
                new ChildWriter(record, writing),
                lease,
                reason,
                mailbox,
                parts.processes().apply(record, mailbox));
        child.ownBuildMillis = time.millis();
        child.claimedAt = time.epochMillis();
        if (!children.add(child, this::hasLeft)) {
            replyTo.accept(NodeReply.RETRY); // this record is old, and the child may run on another node
            return;
        }
        child.addStartWaiter(replyTo);
        children.catalog.hosts(record);
        child.followsOwn = afterOwn;
        child.failedOverAt = reason == StartReason.FAILOVER ? time.epochMillis() : 0;
        if (reason == StartReason.FAILOVER && record.followsRow()) {
            parts.node().failedOver(child.name);
        }
        life.start(child);
    }

    /** Whether an instance has left this node, so that it must not start here again. */
    protected boolean hasLeft(ChildRecord record) {
        return children.had(record);
    }

    /** Changes the planned runs of a child. */
    public void changeRuns(HostedChild child, UnaryOperator<StoredSpec> update, Runnable then, Runnable otherwise) {
        Runnable changed = () -> {
            dueRuns.setAlarm(child);
            then.run();
        };
        change(child, record -> record.withSpec(update.apply(record.spec())), changed, otherwise);
    }

    /**
     * Changes the record of a child after its earlier changes are written, then runs an action.
     *
     * @param otherwise runs instead when the change was not written
     */
    public void change(HostedChild child, UnaryOperator<ChildRecord> update, Runnable then, Runnable otherwise) {
        child.writer.change(update, then, otherwise);
    }

    private final class AfterWrites implements ChildWriter.Listener {

        @Override
        public void grown(ChildRecord before, ChildRecord after) {
            stops.room.grown(before, after);
        }

        @Override
        public void runsChanged(RunningChild process, boolean runEnded) {
            HostedChild child = children.of(process);
            if (child != null) {
                dueRuns.changed(child, runEnded);
            }
        }

        @Override
        public void replaced(RunningChild process) {
            HostedChild child = children.of(process);
            if (child != null) {
                life.stopReplaced(child);
            }
        }
    }
}
