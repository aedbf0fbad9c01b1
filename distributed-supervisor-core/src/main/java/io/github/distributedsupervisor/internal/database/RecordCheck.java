package io.github.distributedsupervisor.internal.database;

import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.PartitionTable;
import io.github.distributedsupervisor.internal.group.Standing;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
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

    /** Much shorter than the life of a tombstone. */
    private static final Duration OLDEST = Duration.ofMinutes(10);

    private final NodeContext context;
    private final GroupGuard guard;
    private final Runnable onDone;
    /** Lasts for as long as the records in the grid count as recent. */
    private final Lease recent;

    private final AtomicBoolean underWay = new AtomicBoolean();
    private volatile boolean failed;

    /** @param onDone runs after each successful comparison or clearing, on any thread */
    RecordCheck(NodeContext context, GroupGuard guard, Runnable onDone) {
        this.context = context;
        this.guard = guard;
        this.onDone = onDone;
        this.recent = guard.lease().another(OLDEST);
        recent.renew(recent.now());
    }

    /** @param atRest false while this node joins another cluster */
    void check(boolean atRest) {
        boolean listed = guard.standing().isListed();
        if (listed ? guard.holds() : guard.isWithActiveNode()) {
            recent.renew(recent.now());
        }
        if (!atRest || underWay.get()) {
            return;
        }
        Consumer<Set<String>> compared =
                guard.beginComparison(context.directory().members());
        if (compared != null) {
            run(() -> {
                int copied = context.registry().compareWithStore(ownPartitionsFirst());
                if (copied > 0) {
                    LOG.info("{} records of children restored from the store", copied);
                }
                compared.accept(context.directory().members());
                return true;
            });
        } else if (isTooOld()) {
            run(this::clearIfTooOld);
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

    /** Whether this is a standby whose grid must be cleared. Any thread. */
    boolean isTooOld() {
        Standing self = guard.standing();
        return recent.isOver()
                && !self.isListed()
                && guard.missing().equals(self.row().nodes());
    }

    /** Returns whether it has cleared the grid. Blocks. */
    boolean clearIfTooOld() {
        boolean tooOld = isTooOld();
        if (tooOld) {
            context.registry().clearGrid();
            recent.renew(recent.now());
        }
        return tooOld;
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
            failed = false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Throwable e) { // an error too, because the attempt must be repeated
            if (!failed) {
                LOG.warn("no children start until the records are compared with the store: {}", e.toString());
            }
            failed = true;
            LOG.debug("cannot compare the records with the store", e);
        } finally {
            underWay.set(false);
        }
        if (done) {
            onDone.run();
        }
    }
}
