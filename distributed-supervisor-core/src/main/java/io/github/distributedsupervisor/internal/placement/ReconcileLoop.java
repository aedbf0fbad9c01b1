package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.cluster.LostNodes;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.OverdueClaims;
import io.github.distributedsupervisor.internal.placement.decisions.Reconciler;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Works through the {@link WorkQueue}, one {@link Pass} at a time. Events add names and partitions to it. A timer, the
 * sweep, adds what has changed, and a slow cursor adds every partition in turn, so that a missed event does no lasting
 * harm.
 */
public final class ReconcileLoop {

    private static final Logger LOG = LogText.logger(ReconcileLoop.class);

    /** Longer than the time that a store has to save a new child before its start fails. */
    private static final long OVERDUE_STORED_MILLIS = 15_000;
    /** A pass was aborted if it has no step for the time of a read and for so many more sweeps. */
    private static final int GRACE_SWEEPS = 3;

    private static final long GATHER_MILLIS = 10;
    private static final long RETRY_MILLIS = 100;
    /** The cursor adds one slice after so many sweeps. */
    private static final int CURSOR_SWEEPS = 15;
    /** An audit asks all nodes. So in a large cluster the cursor waits this many more sweeps for each. */
    private static final int SWEEPS_PER_NODE = 3;
    /** A pass over partitions visits all children of this node, so slices grow with their number. */
    private static final int MOST_SLICES = 32;

    private static final int MOST_HALVINGS = 8;

    private final NodeContext context;
    private final NodeDirectory directory;
    private final Parts parts;
    private final Checks checks;
    private final long sweepMillis;
    private final Time time;
    private final Timer thread;
    private final OverdueClaims overdueClaims;
    private final PassReads reads;
    private final BuildSwitches buildSwitches = new BuildSwitches();
    private final AtomicBoolean woken = new AtomicBoolean();

    private Layout layout = Layout.NONE;
    private boolean sweep;
    private boolean underWay;
    /** What the current pass has taken from the queue and not checked yet. */
    private WorkQueue.@Nullable Slice taken;

    private int failedPasses;
    private int cursor;
    private int sweepsSinceCursor;
    /** Counts sweeps instead of time, so that a slow step or a pause does not let a second pass begin. */
    private int sweepsSinceStep;

    private long plannedMillis = Long.MAX_VALUE;
    private volatile boolean closed;

    /**
     * What the passes work with.
     *
     * @param atEachSweep must not block
     */
    public record Parts(
            Checks checks,
            ChildHost host,
            UnreadableRecords unreadable,
            LostNodes lost,
            TakenNames taken,
            Auditor auditor,
            Assignments assignments,
            Moves moves,
            ActionRunner runner,
            OpenRequests open,
            RecordListener listener,
            Runnable atEachSweep) {}

    public ReconcileLoop(NodeContext context, Parts parts) {
        this.context = context;
        this.parts = parts;
        this.checks = parts.checks();
        this.directory = context.directory();
        this.sweepMillis = context.settings().sweepInterval().toMillis();
        this.time = context.time();
        this.overdueClaims = new OverdueClaims(
                Reconciler.OVERDUE_MILLIS,
                context.saves().isStored() ? OVERDUE_STORED_MILLIS : Reconciler.OVERDUE_MILLIS);
        this.thread = context.threads().ownThread("reconcile");
        this.reads = new PassReads(context.threads().readers(), thread, this::step);
    }

    /** Gets the records that a pass has read, on the thread of the loop. */
    public interface RecordListener {

        /** @param compared the names that the pass compares */
        void see(Set<String> compared, List<ChildRecord> coordinated, List<ChildRecord> hosted);
    }

    public void start() {
        thread.repeat(0, sweepMillis, this::sweep);
    }

    /** Starts a pass soon. Any thread. */
    public void look() {
        if (!woken.getAndSet(true)) {
            passSoon();
        }
    }

    /** Waits for a moment before the pass, because a migration causes one event for each partition. */
    private void passSoon() {
        thread.after(GATHER_MILLIS, this::pass);
    }

    public void close() {
        closed = true;
    }

    // ---- reconcile thread

    /** Never throws, because the scheduler would then stop the sweeps. */
    private void sweep() {
        try {
            sweep = true;
            woken.set(true);
            long sweepsPerRead = PassReads.READ_MILLIS / sweepMillis;
            if (++sweepsSinceStep > sweepsPerRead + GRACE_SWEEPS) {
                underWay = false; // the last pass was aborted, for example because there was no memory
            }
            chores();
            pass();
        } catch (Throwable e) {
            // the next sweep tries again
        }
    }

    /** What must happen regularly, also while a pass waits for its records. */
    private void chores() {
        if (closed || !context.leases().memberRuns()) {
            return;
        }
        parts.open().answerIfControlHangs();
        directory.exchange();
        parts.host().lookForStuckChildren();
        parts.atEachSweep().run();
        if (context.leases().holds()) {
            context.upkeep().checkStore();
        }
        if (context.leases().holds() || context.leases().shortLeases().own() != null) {
            context.threads().control().execute(parts.host().stops()::passivateIdle);
        }
    }

    private void pass() {
        if (!underWay && !closed && woken.getAndSet(false)) {
            underWay = true;
            step(this::begin);
        }
    }

    private void begin() {
        putBack();
        if (!context.leases().memberRuns()) {
            over(); // the Hazelcast member has shut down
            return;
        }
        directory.prune();
        BooleanSupplier trusted = context.takeovers().beginRead(directory::members);
        if (!context.leases().holds() || !trusted.getAsBoolean()) {
            over(); // the loop is woken when this node gets a lease, or has compared the records
            return;
        }
        Map<Integer, @Nullable String> owners = directory.partitions().look();
        ClusterView view = directory.view();
        addWork(layout.update(view, owners), view);
        if (!context.takeovers().isClear(view.members())) {
            context.threads().control().execute(() -> parts.assignments().askForClearance(view));
        }
        WorkQueue.Slice slice = takeSlice();
        if (slice.isEmpty()) {
            next();
            return;
        }
        taken = slice;
        Pass pass = new Pass(context, parts, slice, layout);
        reads.read(pass::read, records -> decide(pass, records, trusted));
    }

    /** Adds to the queue what has happened since the last pass. */
    private void addWork(Layout now, ClusterView view) {
        boolean sweeps = sweep;
        sweep = false;
        if (now != layout) {
            checks.partitions(now.movedSince(layout), 0, WorkQueue.Urgency.MOVED);
            if (!now.states().equals(layout.states()) || !now.offers().equals(layout.offers())) {
                checks.partitions(now.owners().keySet(), 0, WorkQueue.Urgency.SOON);
            }
            parts.moves().see(view);
            layout = now;
        }
        checks.addAllIfAsked();
        Set<String> changed = context.upkeep().takeChanged();
        if (changed == null) {
            checks.partitions(now.mine(), 0, WorkQueue.Urgency.ROUTINE);
        } else {
            long at = time.millis();
            changed.forEach(name -> checks.queue.addName(name, at, WorkQueue.Urgency.ROUTINE));
        }
        if (sweeps) {
            checks.partitions(now.notOwned(), 0, WorkQueue.Urgency.ROUTINE);
            advanceCursor(view);
            buildSwitches.see(view.builds(), Set.copyOf(view.readyNodes()));
        }
    }

    private void advanceCursor(ClusterView view) {
        int moreNodes = Math.max(0, view.members().size() - context.settings().directNodes());
        if (++sweepsSinceCursor < CURSOR_SWEEPS + moreNodes * SWEEPS_PER_NODE) {
            return;
        }
        sweepsSinceCursor = 0;
        int partitions = layout.owners().size();
        int step = (int) Math.min(partitions, 1 + (long) partitions * sliceRecords() / Math.max(1, records()));
        List<Integer> next = IntStream.range(cursor, cursor + step)
                .mapToObj(each -> each % partitions)
                .toList();
        cursor = (cursor + step) % partitions;
        parts.auditor().includes(next);
        checks.partitions(next, 0, WorkQueue.Urgency.ROUTINE);
    }

    /** About how many records a check of all partitions reads. */
    private int records() {
        return Math.max(parts.taken().count(), parts.host().count());
    }

    private int sliceRecords() {
        return Math.max(context.settings().failoverSlice(), records() / MOST_SLICES);
    }

    /** Leaves out what a lost member still owns, because that read would only wait for its time limit. */
    private WorkQueue.Slice takeSlice() {
        int records = records();
        int ofOwn = Math.max(1, records / Math.max(1, layout.mine().size()));
        int ofOther = parts.host().count() / layout.owners().size();
        WorkQueue.Slice slice = checks.queue.take(
                time.millis(),
                Math.max(1, sliceRecords() >> failedPasses),
                partition -> layout.mine().contains(partition) ? ofOwn : ofOther,
                parts.assignments().isBackedUp());
        List<String> paced = slice.names().stream()
                .filter(name -> parts.assignments().waits(name) || parts.moves().waits(name))
                .toList();
        paced.forEach(slice.names()::remove); // their turn will come, and reading them until then would be quadratic
        long later = time.millis() + Reconciler.PACED_SWEEPS * sweepMillis;
        paced.forEach(name -> checks.queue.addName(name, later, WorkQueue.Urgency.SOON));
        List<Integer> orphaned =
                layout.owners().keySet().stream().filter(layout::isOrphaned).toList();
        if (!orphaned.isEmpty()) {
            slice.partitions().removeAll(orphaned); // they are added again when they have another owner
            List<String> unreadable = slice.names().stream()
                    .filter(name -> layout.isOrphaned(directory.partitions().partitionOf(name)))
                    .toList();
            unreadable.forEach(slice.names()::remove);
            unreadable.forEach(
                    name -> checks.queue.addName(name, time.millis() + RETRY_MILLIS, WorkQueue.Urgency.SOON));
            againAfter(RETRY_MILLIS); // in case the event is lost
        }
        return slice;
    }

    private void decide(Pass pass, List<ChildRecord> records, BooleanSupplier trusted) {
        directory.partitions().look();
        ClusterView view = directory.view();
        parts.lost().see(view, directory.nodes());
        Consumer<List<ChildRecord>> decide = suspects -> {
            pass.decide(view, suspects, overdueClaims);
            taken = null;
            failedPasses = 0;
            next();
        };
        if (!trusted.getAsBoolean()) {
            over();
        } else if (pass.see(records, view, parts.listener())) {
            reads.read(context.lookup()::suspects, decide);
        } else {
            decide.accept(List.of());
        }
    }

    /** Returns the slice of a pass that has not reached its end to the queue. */
    private void putBack() {
        WorkQueue.Slice slice = taken;
        if (slice != null) {
            long now = time.millis();
            slice.names().forEach(name -> checks.queue.addName(name, now, WorkQueue.Urgency.SOON));
            checks.partitions(slice.partitions(), 0, WorkQueue.Urgency.SOON);
            failedPasses = Math.min(MOST_HALVINGS, failedPasses + 1);
            taken = null;
        }
    }

    /** Ends a pass, and plans the next one for the first item of the queue. */
    private void next() {
        long first = checks.queue.nextMillis(parts.assignments().isBackedUp());
        long wait = first - time.millis();
        if (first != Long.MAX_VALUE && wait < sweepMillis) {
            againAfter(wait <= 0 ? 0 : Math.max(GATHER_MILLIS, wait));
        }
        over();
    }

    private void over() {
        underWay = false;
        if (woken.get()) {
            passSoon();
        }
    }

    /**
     * Runs a part of a pass. If it throws anything, ends the pass, so that the next pass can start. Otherwise this node
     * would not take over children any more.
     */
    private void step(Runnable action) {
        sweepsSinceStep = 0;
        try {
            action.run();
        } catch (RuntimeException e) {
            if (!closed) {
                LOG.warn(
                        "cannot compare the records with the cluster, and will try again. If this goes on, check that all nodes reach each other and the database: {}",
                        LogText.explain(e));
                LOG.debug("cannot compare the records with the cluster", e);
                againAfter(RETRY_MILLIS);
            }
            over();
        } catch (Error e) {
            FatalError.survived(LOG, "reconciling", e); // the next sweep tries again
            over();
        }
    }

    /** Plans a pass, unless an earlier one is planned. Each pass plans the next one, so separate timers would multiply. */
    private void againAfter(long millis) {
        long due = time.millis() + millis;
        if (due < plannedMillis) {
            thread.after(millis, () -> againIfPlanned(due));
            plannedMillis = due;
        }
    }

    private void againIfPlanned(long due) {
        if (due == plannedMillis) {
            plannedMillis = Long.MAX_VALUE;
            woken.set(true);
            pass();
        }
    }
}
