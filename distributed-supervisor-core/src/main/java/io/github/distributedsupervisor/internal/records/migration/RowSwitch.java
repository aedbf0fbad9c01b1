package io.github.distributedsupervisor.internal.records.migration;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.database.GroupGuard;
import io.github.distributedsupervisor.internal.database.ListMark;
import io.github.distributedsupervisor.internal.group.Group;
import io.github.distributedsupervisor.internal.group.Standing;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Prepares this node for the mark that lets the rows own the children. When all listed nodes want that, it has the entries of
 * the map saved, stops taking children until the next term, and says that it is ready. On the thread of the keeper.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the next turn looks at the result
final class RowSwitch implements ListMark {

    private static final Logger LOG = LogText.logger(RowSwitch.class);

    /** No child starts or wakes during the pause, so a new term ends it after this many leases. */
    private static final int LEASES_OF_PAUSE = 2;

    private static final long REMINDER_MILLIS = 300_000;

    private enum Step {
        IDLE,
        COMPARING,
        PAUSING,
        SAVING,
        READY
    }

    private final SwitchedRecords records;
    private final NodeContext context;
    private final GroupGuard guard;
    private final Runnable onProgress;
    private Step step = Step.IDLE;
    private CompletableFuture<?> work = CompletableFuture.completedFuture(true);
    private Group list = Group.NONE;
    private long invalidations;
    private @Nullable Long pausedMillis;
    private long notBeforeMillis = Long.MIN_VALUE;
    private long remindAtMillis = Long.MIN_VALUE;

    RowSwitch(SwitchedRecords records, NodeContext context, GroupGuard guard, Runnable onProgress) {
        this.records = records;
        this.context = context;
        this.guard = guard;
        this.onProgress = onProgress;
    }

    @Override
    public void turn() {
        Standing self = guard.standing();
        follow(self.row());
        if (list.marked() || !self.isListed() || !work.isDone()) {
            return;
        }
        if (step != Step.READY && (work.isCompletedExceptionally() || invalidations != guard.trust.invalidations())) {
            step = Step.IDLE;
        }
        if (guard.rules.mayPrepareMark(self, guard.members().peers(), guard.waitMillis())) {
            advance();
        } else {
            remind();
        }
    }

    private void follow(Group newest) {
        if (newest.isSameChange(list)) {
            return;
        }
        if (newest.marked() && !list.marked()) {
            LOG.info("the rows in the database own the children, so sleeping children take no memory");
        } else if (isOverdue()) {
            LOG.warn(
                    "the switch to cluster.records=database is tried again, because a node has not saved its records in time: {}",
                    Objects.requireNonNullElse(
                            context.upkeep().storeReport().problem(), "see the logs of the other nodes"));
        }
        // all nodes rest equally long after a failed attempt, or they would never be ready together
        notBeforeMillis = context.time().millis()
                + (newest.nodes().equals(list.nodes()) ? 2 * LEASES_OF_PAUSE * list.leaseMillis() : 0);
        list = newest;
        step = Step.IDLE;
        pausedMillis = null;
    }

    private void advance() {
        if (step == Step.IDLE && (!guard.isAdmitted() || context.time().millis() >= notBeforeMillis)) {
            invalidations = guard.trust.invalidations();
            begin(
                    Step.COMPARING,
                    CompletableFuture.runAsync(this::compare, context.threads().store()));
        } else if (step == Step.COMPARING || step == Step.PAUSING) {
            step = Step.PAUSING;
            pausedMillis =
                    Objects.requireNonNullElse(pausedMillis, context.time().millis());
            if (guard.inTermOf(list, records::pause)) {
                begin(
                        Step.SAVING,
                        context.threads().timer().limit(records.sync.flush(), LEASES_OF_PAUSE * list.leaseMillis()));
            }
        } else if (step == Step.SAVING) {
            step = Step.READY;
            guard.readyIn(list);
            context.directory().exchange();
        }
    }

    private void begin(Step next, CompletableFuture<?> itsWork) {
        step = next;
        work = itsWork;
        work.thenRunAsync(onProgress, Runnable::run);
    }

    private void compare() {
        try {
            records.rows.clearDueTimes();
            records.sync.compareEntries(context.directory().partitions().keysWhere((partition, owner) -> true));
        } catch (Exception e) {
            LOG.warn("this node cannot prepare cluster.records=database, and tries again: {}", LogText.explain(e));
            throw new CompletionException(e);
        }
    }

    private void remind() {
        List<String> others = guard.members().peers().stream()
                .filter(peer -> list.lists(peer.id()) && peer.rows() == Standing.Rows.UNWANTED)
                .map(peer -> LogText.of(Standing.addressOf(peer.id())))
                .toList();
        if (!others.isEmpty() && context.time().millis() >= remindAtMillis) {
            remindAtMillis = context.time().millis() + REMINDER_MILLIS;
            LOG.warn(
                    "this node has distributed-supervisor.cluster.records=database, and the nodes {} have not. All records stay in memory until those are updated or stopped",
                    others);
        }
    }

    @Override
    public boolean isComplete(Standing self) {
        return !self.row().marked()
                && guard.rules.allSay(Standing.Rows.READY, self, guard.members().peers());
    }

    @Override
    public boolean isOverdue() {
        return pausedMillis != null
                && guard.isAdmitted()
                && context.time().millis() - pausedMillis > LEASES_OF_PAUSE * list.leaseMillis();
    }
}
