package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.PartitionTable;
import io.github.distributedsupervisor.internal.placement.decisions.LocalChild;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.SpecNotes;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import io.github.distributedsupervisor.internal.turn.rules.InstanceEnd;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A child on this node, with all its restarts here. Only {@link ChildLife} changes its stage, and gets an
 * {@link IllegalStateException} for a wrong order. Changed only on the control thread; other threads may read it.
 */
public final class HostedChild {

    /** What this node is doing with the child. */
    enum Stage {
        /** {@code onStart} runs, or its success is being written into the record. */
        STARTING,
        /** Handles messages. */
        RUNNING,
        /** The child has ended, and this is being written into its record. */
        ENDING,
        /** Waits for its restart. */
        BACKING_OFF,
        /** Is being stopped, moved or put to sleep. */
        LEAVING,
        /** Has left this node. A change of its record may still be in progress. */
        GONE
    }

    /** When the next run of a child is due, in epoch millis. */
    record Alarm(long at, HostedChild child) {}

    /**
     * How often a run has asked for a retry, when it gets the next one, in epoch millis, and its last attempt.
     *
     * @param obstacles how many of these failures count towards its limit
     * @param asked whether the application has named the delay
     */
    record RunRetry(int failures, int obstacles, long at, boolean asked, long firedAt, String failure) {}

    private static final long NOT_OPEN = Long.MIN_VALUE;

    public final String name;
    public final Mailbox mailbox;
    final ChildWriter writer;

    /** The short lease under which it was claimed; null if it needs none. */
    final @Nullable Lease lease;

    private volatile Stage stage = Stage.STARTING;
    private volatile RunningChild process;
    volatile long touchedMillis;

    /** When it came here, or last got a message from the build of this node. */
    volatile long ownBuildMillis;

    /** Until then, no caller of another build makes it move. */
    volatile long staysUntilMillis = Long.MIN_VALUE;

    private volatile int partition = -1;
    private StartReason startReason;

    /** The incarnation with which the child was created here; 0 if it has existed before. */
    final long firstIncarnation;

    /** The incarnation with which the child was woken by one change of its row; otherwise 0. */
    final long wokenIncarnation;

    /** When it came to this node, in epoch millis. Set before other threads can find it. */
    long claimedAt;

    /** When its first process on this node began to start. */
    long firstStartMillis;

    /** When it began to handle messages; {@link #NOT_OPEN} when it does not. */
    private long openedAtMillis = NOT_OPEN;

    /** See {@link io.github.distributedsupervisor.internal.turn.hosting.Reception#failedOverAt}. */
    volatile long failedOverAt;

    /** Whether its row named this node before the claim. */
    volatile boolean followsOwn;

    /** The alarm for its next run. */
    @Nullable
    Alarm alarm;
    /** The process that was given a run whose end is not in the record yet. */
    @Nullable
    RunningChild inRun;

    /** The runs that have asked for a retry. */
    Map<StoredSpec.PlannedRun, RunRetry> retries = Map.of();

    /** When the oldest of them was due, in epoch millis. Read on any thread. */
    volatile long failingSince = Long.MAX_VALUE;

    /** What the rollbacks since its last crash have left. */
    CrashRestarts.Rollbacks rollbacks = CrashRestarts.Rollbacks.NONE;

    /** When its last back-off ends, in epoch millis. */
    volatile long backOffEnd;

    /** Whether the last that the listeners have heard is its start. */
    boolean knownAsRunning;

    /** The last process whose end was told to the listeners. */
    private @Nullable RunningChild toldEnd;

    /** What follows from its own end, if it ended while it was being stopped. Run when that stop is given up. */
    private @Nullable Runnable missedEnd;

    /** The process whose start a request has cut short. */
    private @Nullable RunningChild interruptedStart;

    private boolean toldLostState;
    /** Whether it ignored its interruption when it was stopped. */
    private volatile boolean abandoned;

    // these lists are empty most of the time, and then take no memory
    private List<Consumer<NodeReply>> startWaiters = List.of();
    private List<Runnable> deferred = List.of();

    HostedChild(
            ChildWriter writer, @Nullable Lease lease, StartReason startReason, Mailbox mailbox, RunningChild process) {
        this.name = writer.record().name();
        this.writer = writer;
        this.lease = lease;
        this.startReason = startReason;
        this.firstIncarnation = startReason == StartReason.FIRST ? process.incarnation() : 0;
        this.wokenIncarnation = writer.record().phase() == Phase.RUNNING ? process.incarnation() : 0;
        this.mailbox = mailbox;
        runAs(process);
    }

    public ChildRecord record() {
        return writer.record();
    }

    /** The delay of the start that follows its last rollback. */
    public long pauseMillis() {
        return rollbacks.pauseMillis();
    }

    /** When it starts again, in epoch millis; 0 unless it waits for its restart. Any thread. */
    public long nextStart() {
        return is(Stage.BACKING_OFF) ? backOffEnd : 0;
    }

    private void runAs(RunningChild next) {
        process = next;
        interruptedStart = null;
        writer.serve(next);
    }

    RunningChild process() {
        return process;
    }

    boolean is(Stage asked) {
        return stage == asked;
    }

    /** Whether it is being stopped, moved or put to sleep, or has left. */
    public boolean leaving() {
        Stage seen = stage;
        return seen == Stage.LEAVING || seen == Stage.GONE;
    }

    /** Whether it is leaving, and no thread runs its code. */
    public boolean hasStopped() {
        return leaving() && process.whenIdle().isDone();
    }

    /** Whether it ignored its interruption when it was stopped. */
    public boolean abandoned() {
        return abandoned;
    }

    boolean gone() {
        return is(Stage.GONE);
    }

    /** Its start is in the record, and it begins to handle messages. */
    void opens(long nowMillis) {
        move(Stage.RUNNING, is(Stage.STARTING));
        openedAtMillis = nowMillis;
        touchedMillis = nowMillis;
    }

    /** Its process has ended or has failed to start. Returns for how many milliseconds it handled messages. */
    long ends(long nowMillis) {
        move(Stage.ENDING, is(Stage.STARTING) || is(Stage.RUNNING));
        long ranMillis = openMillis(nowMillis);
        openedAtMillis = NOT_OPEN;
        return ranMillis;
    }

    /** Its end is in the record. */
    void backsOff(RunningChild next) {
        move(Stage.BACKING_OFF, is(Stage.ENDING));
        runAs(next);
    }

    /** Its spec has changed before its first process began. */
    void startsAs(RunningChild other) {
        move(Stage.STARTING, is(Stage.STARTING));
        runAs(other);
    }

    /** Its back-off is over. */
    void startsAgain() {
        move(Stage.STARTING, is(Stage.BACKING_OFF));
    }

    /** It begins to leave this node, which is possible in every stage. One that is gone remains so. */
    void leaves() {
        if (!gone()) {
            stage = Stage.LEAVING;
        }
    }

    /** It has ended by itself while it was being stopped. {@link #stays} returns what follows from that. */
    void endsWhileLeaving(Runnable follows) {
        move(Stage.LEAVING, is(Stage.LEAVING));
        missedEnd = follows;
    }

    /** Its stop was given up. Returns what follows from its own end in the meantime; null if it has not ended. */
    @Nullable
    Runnable stays() {
        move(Stage.RUNNING, is(Stage.LEAVING));
        Runnable missed = missedEnd;
        missedEnd = null;
        return missed;
    }

    /** It is no longer on this node. */
    void hasLeft() {
        stage = Stage.GONE;
        writer.serve(null);
    }

    /** It has ignored its interruption. Returns true only the first time. */
    boolean abandon() {
        boolean first = !abandoned;
        abandoned = true;
        return first;
    }

    private void move(Stage next, boolean allowed) {
        if (!allowed) {
            throw new IllegalStateException("child '" + name + "' cannot go from " + stage + " to " + next);
        }
        stage = next;
    }

    /** Whether the listeners must be told that the current process has ended. Returns true only once for each. */
    boolean tellsEnd() {
        boolean first = toldEnd != process;
        toldEnd = process;
        return first;
    }

    /** Returns true only the first time. Any thread. */
    synchronized boolean tellsLostState() {
        boolean first = !toldLostState;
        toldLostState = true;
        return first;
    }

    /** The reason why the current process was started. Call it once for each process: the next reason is a restart. */
    StartReason takeStartReason() {
        StartReason taken = startReason;
        startReason = StartReason.RESTART;
        return taken;
    }

    /** The partition of its name. Calculated only once, because Hazelcast serializes the name for it. Any thread. */
    public int partition(PartitionTable partitions) {
        if (partition < 0) {
            partition = partitions.partitionOf(name);
        }
        return partition;
    }

    public boolean settled() {
        return stage == Stage.RUNNING || stage == Stage.BACKING_OFF;
    }

    public boolean isStarting() {
        return is(Stage.STARTING);
    }

    /** Gives a running {@code onStart} only the time of a stop. If it then fails, the child stays, and that is no crash. */
    public void interruptStart() {
        if (isStarting()) {
            interruptedStart = process;
            process.limitStart();
        }
    }

    boolean hasInterruptedStart() {
        return interruptedStart == process;
    }

    LocalChild snapshot() {
        ChildRecord seen = record();
        return new LocalChild(name, seen.incarnation(), seen.revision(), settled());
    }

    /** Runs an action now, or as soon as the child is no longer starting, ending or leaving. */
    public void whenSettled(Runnable action) {
        if (settled()) {
            action.run();
        } else {
            deferred = appendTo(deferred, action);
        }
    }

    /** Runs the waiting actions. Called when the child becomes settled and when it has left this node. */
    void runDeferred() {
        List<Runnable> actions = deferred;
        deferred = List.of();
        actions.forEach(Runnable::run);
    }

    void addStartWaiter(Consumer<NodeReply> replyTo) {
        startWaiters = appendTo(startWaiters, replyTo);
    }

    void answerStart(NodeReply reply) {
        takeStartWaiters().accept(reply);
    }

    Consumer<NodeReply> takeStartWaiters() {
        List<Consumer<NodeReply>> waiters = startWaiters;
        startWaiters = List.of();
        return reply -> waiters.forEach(waiter -> waiter.accept(reply));
    }

    /** Its record says so from the end of its first start. */
    boolean followsRow() {
        return record().followsRow() || writer.followsRow(process);
    }

    /** Whether an earlier instance was transactional, as far as an instance can tell whose object may not exist. */
    boolean wasTransactional() {
        return record().followsRow() && !process.isOnlyDurable();
    }

    /**
     * The reply to a request whose change was just written. A child with a short lease may run on another node although this
     * one has its own lease, so the request is repeated unless the row has the change.
     */
    public NodeReply ifStillOwn(NodeReply reply) {
        return lease != null && !writer.isStored() ? NodeReply.RETRY : reply;
    }

    /** False for an entity, which a short lease holds alone. */
    boolean needsLeaseOfNode() {
        return !writer.isHeldAlone();
    }

    /** Whether its short lease was found to be over, and has not been renewed since. Any thread. */
    boolean lacksLease() {
        return lease != null && lease.lapsed();
    }

    /** Whether a turn runs or is being saved. A stop would give up its answer, so its caller would not learn the outcome. */
    boolean awaitsOutcome() {
        return !process().isListener() && (process().delaysStop() || process().isSaving());
    }

    /** For how long it has handled messages. */
    long openMillis(long nowMillis) {
        return openedAtMillis == NOT_OPEN ? 0 : nowMillis - openedAtMillis;
    }

    /** Whether this instance begins with a state that its row has confirmed. Any thread. */
    boolean woke(RunningChild instance) {
        return wokenIncarnation == instance.incarnation();
    }

    boolean isCurrent(RunningChild candidate) {
        return process == candidate;
    }

    /** Changes the list and returns it. Replaces an empty list, which is shared. */
    private static <T> List<T> appendTo(List<T> list, T last) {
        List<T> longer = list.isEmpty() ? new ArrayList<>(1) : list;
        longer.add(last);
        return longer;
    }

    /** When it will have been idle for long enough to sleep, on the monotonic clock. */
    public long sleepsAtMillis() {
        return touchedMillis + record().spec().passivateMillis();
    }

    /** An update may have given it a spec of its own since its turn. */
    boolean wasCreatedInVain() {
        return process().instanceEnd().kind() == InstanceEnd.Kind.CREATED_IN_VAIN
                && writer.plannedSpec().notes().origin() == SpecNotes.Origin.TEMPLATE;
    }
}
