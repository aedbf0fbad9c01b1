package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.internal.child.Mailbox;
import io.github.distributedsupervisor.internal.child.RunningChild;
import io.github.distributedsupervisor.internal.cluster.PartitionTable;
import io.github.distributedsupervisor.internal.decisions.LocalChild;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A child on this node, with all its restarts here. Changed only on the control thread; other threads may read it. */
public final class HostedChild {

    /** What this node is doing with the child. */
    public enum Stage {
        /** {@code onStart} runs, or its success is being written into the record. */
        STARTING,
        /** Handles messages. */
        RUNNING,
        /** The child has ended, and this is being written into its record. */
        ENDING,
        /** Waits for its restart. */
        BACKING_OFF,
        /** Is being stopped, moved or put to sleep. */
        LEAVING
    }

    static final long NOT_OPEN = Long.MIN_VALUE;

    public final String name;
    public final Mailbox mailbox;
    public volatile ChildRecord record;
    public volatile Stage stage = Stage.STARTING;
    volatile RunningChild process;
    volatile long touchedMillis;
    private volatile int partition = -1;
    private StartReason startReason;
    /** When it began to handle messages; {@link #NOT_OPEN} when it does not. */
    long openedAtMillis = NOT_OPEN;
    /** The final record of a child that leaves. Saved directly in the store if the grid ends before it is written. */
    @Nullable
    ChildRecord last;

    /** Whether the store has its current record. */
    boolean stored;
    /** Whether the members that keep backups certainly have its current record. */
    boolean backedUp;

    /** The alarm for its next run. */
    DueRuns.@Nullable Alarm alarm;
    /** The process that was given a run whose end is not in the record yet. */
    @Nullable
    RunningChild inRun;
    /** Writes the end of a run into the record. Also applied to {@link #last}, in case the grid has not written it. */
    UnaryOperator<ChildRecord> endOfRun = UnaryOperator.identity();

    /** The last process whose end was told to the listeners. */
    private @Nullable RunningChild toldEnd;

    /** What follows from its own end, if it ended while it was being stopped. Run when that stop is given up. */
    @Nullable
    Runnable missedEnd;

    boolean superseded;
    /** Whether it ignored its interruption when it was stopped. */
    public volatile boolean abandoned;
    /** Whether it has left this node. A change of its record may still be in progress. */
    boolean gone;

    // these lists are empty most of the time, and then take no memory
    private List<Consumer<NodeReply>> startWaiters = List.of();
    private List<Runnable> deferred = List.of();

    /** The change of the record that is being written, and those that wait for it; null when there is none. */
    private @Nullable Deque<Runnable> changes;

    HostedChild(ChildRecord record, StartReason startReason, Mailbox mailbox, RunningChild process) {
        this.name = record.name();
        this.record = record;
        this.startReason = startReason;
        this.mailbox = mailbox;
        this.process = process;
    }

    /** Whether the listeners must be told that the current process has ended. Returns true only once for each. */
    boolean tellsEnd() {
        boolean first = toldEnd != process;
        toldEnd = process;
        return first;
    }

    /** Sets the record after it was written. */
    void recorded(ChildRecord written, ChildCatalog catalog) {
        record = written;
        if (!gone) { // otherwise this node would count it for ever
            catalog.hosts(written);
        }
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

    LocalChild snapshot() {
        ChildRecord seen = record;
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

    /** Runs a change of the record when the earlier ones are written. It must call {@link #turnIsOver} at its end. */
    void inTurn(Runnable change) {
        Deque<Runnable> turns = changes == null ? new ArrayDeque<>(1) : changes;
        changes = turns;
        turns.add(change);
        if (turns.size() == 1) {
            change.run();
        }
    }

    void turnIsOver() {
        Deque<Runnable> turns = Objects.requireNonNull(changes);
        turns.remove();
        if (turns.isEmpty()) {
            changes = null;
        } else {
            turns.element().run();
        }
    }

    void addStartWaiter(Consumer<NodeReply> replyTo) {
        startWaiters = appendTo(startWaiters, replyTo);
    }

    void answerStart(NodeReply reply) {
        List<Consumer<NodeReply>> waiters = startWaiters;
        startWaiters = List.of();
        waiters.forEach(waiter -> waiter.accept(reply));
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
}
