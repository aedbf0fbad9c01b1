package io.github.distributedsupervisor.internal.database;

import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.PartitionTable;
import io.github.distributedsupervisor.internal.group.Standing;
import io.github.distributedsupervisor.internal.records.RecordStoreException;
import io.github.distributedsupervisor.internal.store.StoreCalls;
import io.github.distributedsupervisor.internal.support.FatalError;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps outdated records out of the decisions of this node. Compares all records with the store whenever {@link
 * RecordTrust} asks for it. Clears the grid of a standby, whose old records would otherwise outlive their tombstones
 * and bring children back in a merge.
 */
final class RecordCheck {

    private static final Logger LOG = LoggerFactory.getLogger(RecordCheck.class);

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
    /** Only the task that is under way uses it. */
    private int failures;

    /** @param onDone runs after each successful comparison or clearing, on any thread */
    RecordCheck(NodeContext context, GroupGuard guard, Runnable onDone) {
        this.context = context;
        this.guard = guard;
        this.onDone = onDone;
        this.recent = guard.lease().another(OLDEST);
        this.recentInDoubt = guard.lease().another(OLDEST_IN_DOUBT);
        gridIsRecent();
    }

    private void gridIsRecent() {
        recent.renew(recent.now());
        recentInDoubt.renew(recent.now());
    }

    /** @param atRest false while this node joins another cluster */
    void check(boolean atRest) {
        if (guard.standing().isListed() ? !guard.lease().isOver() : guard.isWithActiveNode()) {
            gridIsRecent();
        }
        if (!atRest || underWay.get()) {
            return;
        }
        Consumer<Set<String>> compared =
                guard.beginComparison(context.directory().members());
        if (compared != null) {
            run(() -> compare(compared));
        } else if (isTooOld()) {
            run(() -> isTooOld() && clear());
        }
    }

    private boolean compare(Consumer<Set<String>> compared) throws InterruptedException {
        try {
            int copied = context.registry().compareWithStore(ownPartitionsFirst());
            if (copied > 0) {
                LOG.info("{} records of children restored from the store", copied);
            }
            failures = 0;
            guard.comparisonEnded(null);
            compared.accept(context.directory().members());
            return true;
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            // a single failure of the grid only means that another member was lost
            if (e instanceof RecordStoreException || ++failures >= MOST_FAILURES) {
                guard.comparisonEnded(StoreCalls.explain(e));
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

    /** Whether the grid must be cleared, because the children run in another cluster or may do so. Any thread. */
    boolean isTooOld() {
        Standing self = guard.standing();
        Set<String> missing = guard.missing();
        return guard.members().allHeard()
                && (self.isListed()
                        ? recentInDoubt.isOver() && !missing.isEmpty()
                        : recent.isOver() && missing.equals(self.row().nodes()));
    }

    /** Clears the grid if it is too old to be merged into another one. Any thread. */
    CompletableFuture<Boolean> beforeMerge() {
        try {
            return isTooOld() || recentInDoubt.isOver()
                    ? CompletableFuture.supplyAsync(
                            this::clear, context.threads().store())
                    : CompletableFuture.completedFuture(false);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private boolean clear() {
        context.registry().clearGrid();
        guard.gridWasCleared();
        gridIsRecent();
        return true;
    }

    private void run(Callable<Boolean> task) {
        underWay.set(true);
        try {
            context.threads().store().execute(() -> attempt(task));
        } catch (RejectedExecutionException e) {
            underWay.set(false);
            LOG.debug("no thread for the store is free; the next turn tries again", e);
        }
    }

    private void attempt(Callable<Boolean> task) {
        boolean done = false;
        try {
            done = task.call();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Throwable e) { // an error too, because the next turn must try again
            FatalError.survived(LOG, "checking the records of the grid", e);
        } finally {
            underWay.set(false);
        }
        if (done) {
            onDone.run();
        }
    }
}
