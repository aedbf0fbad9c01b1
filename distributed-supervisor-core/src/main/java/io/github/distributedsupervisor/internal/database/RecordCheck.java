package io.github.distributedsupervisor.internal.database;

import io.github.distributedsupervisor.internal.cluster.HostsOfCluster;
import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.PartitionTable;
import io.github.distributedsupervisor.internal.group.Standing;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordStoreException;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Keeps outdated records out of the decisions of this node. Compares all records with the store whenever {@link
 * MapTrust} asks for it. Old records must not outlive their tombstones, or a merge would bring children back. So a
 * standby clears its map. A listed node that cannot find out whether it was dropped may have the only copy of a change,
 * so it sets the records aside until it knows.
 */
final class RecordCheck {

    private static final Logger LOG = LogText.logger(RecordCheck.class);

    /** For a standby; much shorter than the life of a tombstone. */
    private static final Duration OLDEST = Duration.ofMinutes(10);
    /** For a node without a lease that cannot find out whether it was dropped; still shorter than that life. */
    private static final Duration OLDEST_IN_DOUBT = Duration.ofMinutes(45);

    private static final int MOST_FAILURES = 3;

    private final NodeContext context;
    private final GroupGuard guard;
    private final Runnable onDone;
    private final Lease recent;
    private final Lease recentInDoubt;
    private final AtomicBoolean underWay = new AtomicBoolean();
    /** The records that were taken out of the map, each with the {@link GroupGuard#resignations} at that time. */
    private final Queue<Aside> aside = new ConcurrentLinkedQueue<>();

    private record Aside(ChildRecord record, long resignations) {}

    private volatile boolean mapIsSetAside;

    /** Only the task that is under way uses it. */
    private int failures;

    /** @param onDone runs after each successful comparison or clearing, on any thread */
    RecordCheck(NodeContext context, GroupGuard guard, Runnable onDone) {
        this.context = context;
        this.guard = guard;
        this.onDone = onDone;
        this.recent = guard.lease().another(OLDEST);
        this.recentInDoubt = guard.lease().another(OLDEST_IN_DOUBT);
        mapIsRecent();
    }

    private void mapIsRecent() {
        recent.renew(recent.now());
        recentInDoubt.renew(recent.now());
    }

    /** @param atRest false while this node joins another cluster */
    void check(boolean atRest) {
        Standing self = guard.standing();
        if (self.row().marked()) {
            mapIsRecent(); // an old entry cannot bring a child back
        } else if (self.isListed() ? !guard.lease().isOver() : guard.isWithActiveNode()) {
            mapIsRecent();
        }
        if (!atRest || underWay.get()) {
            return;
        }
        if (mayBeDropped()) {
            if (!mapIsSetAside) {
                run(this::setAside);
            }
            return;
        }
        if (mapIsSetAside || !aside.isEmpty()) {
            run(this::putBack);
            return;
        }
        if (awaitsMark(self)) {
            return;
        }
        if (guard.waitMillis() > 0) {
            guard.setup.records().lookForReleased(self.row());
        }
        Consumer<Set<String>> compared =
                guard.trust.beginComparison(context.directory().members());
        if (compared != null) {
            run(() -> compare(compared));
        } else if (isTooOld()) {
            run(() -> isTooOld() && clear());
        }
    }

    /** A new cluster loads nothing if the rows are about to own the children, because the table may be larger than the heap. */
    private boolean awaitsMark(Standing self) {
        return self.isListed()
                && !self.row().marked()
                && !guard.isAdmitted()
                && !guard.isWithActiveNode()
                && self.rows() != Standing.Rows.UNWANTED
                && guard.members().peers().stream()
                        .noneMatch(peer -> self.row().lists(peer.id()) && peer.rows() == Standing.Rows.UNWANTED);
    }

    private boolean compare(Consumer<Set<String>> compared) throws InterruptedException {
        try {
            int copied = guard.setup
                    .records()
                    .compare(guard.standing().row(), ownPartitionsFirst(), new HostsOfCluster(context));
            if (copied > 0) {
                LOG.info("{} records of children restored from the store", copied);
            }
            failures = 0;
            guard.trust.comparisonEnded(null);
            compared.accept(context.directory().members());
            return true;
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            // a single failure of the map only means that another member was lost
            if (e instanceof RecordStoreException || ++failures >= MOST_FAILURES) {
                guard.trust.comparisonEnded(LogText.explain(e));
            }
            LOG.debug("cannot compare the records with the store", e);
            return false;
        }
    }

    /** Nodes that compare at the same time then mostly load different records. */
    private List<Object> ownPartitionsFirst() {
        PartitionTable partitions = context.directory().partitions();
        String self = context.directory().self();
        Set<Object> keys = new LinkedHashSet<>(partitions.keysWhere((partition, owner) -> self.equals(owner)));
        keys.addAll(partitions.keysWhere((partition, owner) -> true));
        return List.copyOf(keys);
    }

    /** Whether this is a standby whose map must be cleared, because the children run in another cluster. Any thread. */
    boolean isTooOld() {
        Standing self = guard.standing();
        return !self.isListed()
                && recent.isOver()
                && guard.members().allHeard()
                && guard.missing().equals(self.row().nodes());
    }

    /** Whether this node has had no lease for long, and other nodes may have gone on without it. */
    private boolean mayBeDropped() {
        return recentInDoubt.isOver()
                && guard.standing().isListed()
                && !(guard.members().allHeard() && guard.missing().isEmpty());
    }

    boolean anyAside() {
        return !aside.isEmpty();
    }

    private boolean setAside() throws Exception {
        long resignations = guard.resignations();
        guard.trust.invalidate();
        guard.setup.records().takeOut(ownPartitionsFirst(), record -> aside.add(new Aside(record, resignations)));
        mapIsSetAside = true;
        return true;
    }

    /** Discards the records if this node was dropped meanwhile. */
    private boolean putBack() throws Exception {
        mapIsSetAside = false;
        for (Aside each = aside.peek(); each != null; each = aside.peek()) {
            if (each.resignations() == guard.resignations()) {
                guard.setup.records().putBack(each.record());
            }
            aside.remove();
        }
        guard.trust.invalidate();
        return true;
    }

    /** Empties the map if it is too old to be merged into another one. Any thread. */
    CompletableFuture<Boolean> beforeMerge() {
        if (!isTooOld() && !recentInDoubt.isOver()) {
            return CompletableFuture.completedFuture(false);
        }
        Callable<Boolean> task = guard.standing().isListed() ? this::setAside : this::clear;
        try {
            return CompletableFuture.supplyAsync(
                    () -> attempt(task), context.threads().store());
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private boolean clear() {
        guard.setup.records().clearMap();
        guard.trust.invalidate();
        mapIsRecent();
        return true;
    }

    private void run(Callable<Boolean> task) {
        underWay.set(true);
        try {
            context.threads().store().execute(() -> {
                boolean done = attempt(task);
                underWay.set(false);
                if (done) {
                    onDone.run();
                }
            });
        } catch (RejectedExecutionException e) {
            underWay.set(false);
            LOG.debug("no thread for the store is free; the next turn tries again", e);
        }
    }

    private static boolean attempt(Callable<Boolean> task) {
        try {
            return task.call();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Throwable e) { // an error too, because the next turn must try again
            FatalError.survived(LOG, "checking the records of the map", e);
        }
        return false;
    }
}
