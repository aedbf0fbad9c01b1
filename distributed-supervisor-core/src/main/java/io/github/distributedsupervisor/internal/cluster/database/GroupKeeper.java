package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.LeaseKeeper;
import io.github.distributedsupervisor.internal.cluster.LeasePolicy;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.GroupStore;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transport.Standing;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Talks to the database, four times per lease and after each change. A listed node beats and proposes lists; a standby
 * watches the row and takes it when it is abandoned. One statement runs at a time, on a thread of its own. All
 * decisions are made on a second thread, which never blocks.
 */
@SuppressWarnings("FutureReturnValueIgnored") // each task handles its own failures
final class GroupKeeper {

    private static final Logger LOG = LogText.logger(GroupKeeper.class);

    final long periodMillis;
    private final RecordCheck records;
    private final NodeContext context;
    private final LeasePolicy.Parts parts;
    private final GroupGuard guard;
    private final GroupStore store;
    private final LoneOutage outage;
    private final Standby standby;
    private final Timer thread;
    private final Executor database;
    private final AtomicBoolean woken = new AtomicBoolean();
    private final CompletableFuture<Boolean> unlisted = new CompletableFuture<>();

    private Announced announced = new Announced(Group.NONE.term(), false, false);
    private boolean busy;
    private boolean again;

    private volatile boolean started;
    /** False for a node that only calls children, or has retired. */
    private volatile boolean works;

    private volatile boolean closes;
    private volatile boolean closed;

    private record Announced(long term, boolean listed, boolean admitted) {}

    GroupKeeper(LeasePolicy.Parts parts, GroupGuard guard) {
        this.parts = parts;
        this.context = parts.context();
        this.guard = guard;
        this.store = guard.setup.store();
        this.periodMillis = Math.max(1, guard.lease().length().toMillis() / LeaseKeeper.ROUNDS_PER_LEASE);
        this.outage = new LoneOutage(guard.lease().length().toMillis());
        this.thread = context.threads().ownThread("group");
        this.database = context.threads().ownThread("database");
        this.standby = new Standby(this, parts, guard);
        this.records = new RecordCheck(context, guard, () -> {
            wake();
            parts.children().reconcile();
        });
    }

    void start(boolean takesChildren) {
        database.execute(() -> {
            guard.setup.successors().begin(guard.setup.id());
            works = takesChildren;
            guard.wants(true, takesChildren);
            started = true;
            thread.repeat(0, periodMillis, this::turn);
        });
    }

    /** Starts a turn soon. Any thread. */
    void wake() {
        if (started && !woken.getAndSet(true)) {
            thread.execute(() -> {
                woken.set(false);
                turn();
            });
        }
    }

    /** Any thread. */
    void moved() {
        thread.execute(guard.changes::moved);
        wake();
    }

    /**
     * Completes when the list does not name this node; at once if it stays. A node whose Hazelcast member has ended gives up at the first
     * statement that fails. Any thread.
     */
    CompletableFuture<Boolean> retire(boolean forGood) {
        works = false;
        guard.wants(false, false);
        closes = forGood;
        wake();
        return forGood && started && parts.children().areGone() ? unlisted : CompletableFuture.completedFuture(false);
    }

    /** Lets a node that has retired ask for a place again, like a new one. Any thread. */
    CompletableFuture<Void> comeBack() {
        return CompletableFuture.completedFuture(true).thenComposeAsync(asked -> askAgainAfterResignation(), thread);
    }

    /** Decides on the thread that proposes lists, because this node may be about to remove itself. */
    private CompletableFuture<Void> askAgainAfterResignation() {
        return hasResigned()
                ? parts.keeper().noteResignation().thenRunAsync(this::askAgain, thread)
                : CompletableFuture.runAsync(this::askAgain, Runnable::run);
    }

    private void askAgain() {
        if (!works) {
            guard.roles.unsettle();
            guard.wants(true, true);
            works = true;
            turn();
        }
    }

    boolean hasResigned() {
        Standing self = guard.standing();
        return !works && !self.isListed() && parts.children().areGone();
    }

    /** Any thread. */
    void close() {
        closed = true;
        // not on a thread of the node, because these end next and drop their waiting tasks
        guard.setup.successors().end(!unlisted.getNow(false));
    }

    /** Throws nothing, because the turns would not be repeated after that. */
    private void turn() {
        try {
            if (closed) {
                return;
            }
            if (guard.memberRuns()) {
                context.directory().askNewMembers();
                context.directory().electorate();
                guard.rests(context.directory().state() == NodeState.RESTING
                        || context.directory().isStopped());
                announce();
                checkOutage();
                records.check(!parts.keeper().isSuspended());
            }
            guard.roles.report();
            again = busy;
            if (!busy) {
                step();
            }
        } catch (Throwable e) {
            FatalError.survived(LOG, "keeping the list of active nodes", e);
        }
    }

    private void checkOutage() {
        boolean alone = outage.see(
                        guard.roles.databaseFails(),
                        guard.members().peers(),
                        context.time().millis())
                && guard.isAdmitted();
        if (guard.setAloneWithoutDatabase(alone)) {
            if (alone) {
                LOG.warn(
                        "other nodes reach the database and this one does not, so they get its durable children and all new ones");
            }
            context.directory().announceAnew();
            parts.children().reconcile();
        }
        if (alone && guard.holds()) {
            parts.children().handOffDurable();
        }
    }

    private void announce() {
        Standing self = guard.standing();
        Announced before = announced;
        announced = new Announced(self.row().term(), self.isListed(), guard.isAdmitted());
        if (announced.admitted() != before.admitted()) {
            context.directory().announceAnew();
        } else if (!announced.equals(before) || self.asks()) {
            context.directory().exchange();
        }
        if (!announced.equals(before)) {
            parts.children().reconcile();
        }
    }

    private void step() {
        Lease.Moment sent = guard.lease().now(); // first, so that a later loss of the place in the list counts
        Standing self = guard.standing();
        Set<String> pending = self.proposal();
        if (!self.row().lists(self.id())) {
            if (closes && !standby.isTaking()) {
                unlisted.complete(true);
            } else {
                standby.watch(self);
            }
        } else if (pending != null && !self.isListed()) {
            propose(self, pending);
        } else if (!guard.memberRuns()) {
            resignWithoutMember(self);
        } else {
            standby.end();
            call(() -> store.beat(self.row()), beat -> afterBeat(self, beat, sent));
        }
    }

    /** Runs a statement, and continues on the thread of the keeper unless it has failed. */
    <T> void call(Supplier<T> statement, Consumer<T> then) {
        busy = true;
        CompletableFuture.supplyAsync(statement, database)
                .whenCompleteAsync((result, failure) -> answered(result, failure, then), thread);
    }

    private <T> void answered(@Nullable T result, @Nullable Throwable failure, Consumer<T> then) {
        busy = false;
        try {
            guard.roles.databaseAnswered(failure);
            if (result == null) {
                standby.interrupt();
                if (closes && !guard.memberRuns()) {
                    unlisted.complete(false);
                }
            } else if (!closed) {
                then.accept(result);
            }
            if (again && !busy && result != null) {
                wake();
            }
        } catch (Throwable e) {
            FatalError.survived(LOG, "keeping the list of active nodes", e);
        }
    }

    // ---- a listed node

    private void afterBeat(Standing before, boolean beat, Lease.Moment sent) {
        if (!beat) {
            read(before);
            return;
        }
        guard.beaten(sent);
        guard.counted(before.row().withBeat(before.row().beat() + 1));
        parts.keeper().extend(sent);
        Standing self = guard.standing();
        if (!self.row().isSameChange(before.row()) || parts.keeper().isSuspended()) {
            return;
        }
        Set<String> nodes = self.proposal() != null
                ? self.proposal() // a timeout is not a failure, so no other list may be proposed in this term
                : guard.changes.proposal(
                        self,
                        guard.members(),
                        mayLeave(),
                        closes,
                        context.time().millis());
        if (nodes != null) {
            propose(self, nodes);
        } else if (needsNewTerm(self)
                || guard.addsTenants(self.row(), self.row().nodes())) {
            propose(self, self.row().nodes());
        }
    }

    /** A long wait that is over leaves the row, or the next process would wait again. */
    private boolean needsNewTerm(Standing self) {
        Group row = self.row();
        if (guard.takeAcceptedLosses()) {
            guard.shortenWait(row.holdMillis());
        }
        return row.waitMillis() > row.holdMillis() && guard.longWaitMillis() == 0;
    }

    private boolean mayLeave() {
        return !works
                && parts.children().areGone()
                && (closes || context.upkeep().storeReport().unsaved() == 0);
    }

    /** The Hazelcast member has ended. Lets a standby take over as soon as the children have stopped. */
    private void resignWithoutMember(Standing self) {
        if (parts.children().areGone() && self.proposal() == null) {
            Set<String> others = new TreeSet<>(self.row().nodes());
            others.remove(self.id());
            propose(self, others);
        }
    }

    private void propose(Standing self, Set<String> nodes) {
        if (guard.propose(self.row(), nodes)) {
            Group next = next(self.row(), nodes, self, guard.longWaitMillis() > 0, 0);
            call(() -> store.replace(self.row(), next), replaced -> {
                if (replaced) {
                    guard.learn(next);
                } else {
                    read(self);
                }
            });
        }
    }

    Group next(Group old, Set<String> nodes, Standing self, boolean waiting, long earlyMillis) {
        Group next = guard.rules.next(
                old,
                nodes,
                self,
                guard.members().peers(),
                waiting,
                context.time().epochMillis());
        if (earlyMillis == 0 && !next.hasTenants() && guard.addsTenants(old, nodes)) {
            next = next.withTenantsSince(context.time().epochMillis());
        }
        return guard.rules.withWaitForStandbys(
                old, guard.rules.withRemainingWait(next, guard.longWaitMillis(), earlyMillis));
    }

    /** Finds out why a statement has changed nothing. */
    private void read(Standing self) {
        call(store::read, row -> {
            if (row.term() > self.row().term()) {
                guard.learn(row);
            } else if (!row.continues(self.row()) && guard.term() == self.row().term()) {
                writeAgain(self, row);
            }
        });
    }

    private void writeAgain(Standing self, Group outdated) {
        guard.setup
                .records()
                .wentBack("it has lost or changed the list of active nodes of term "
                        + self.row().term());
        Set<String> nodes =
                Objects.requireNonNullElse(self.proposal(), self.row().nodes());
        Group again = next(self.row(), nodes, self, true, 0).rewritten();
        Group next = again.hasTenants() ? again.withTenantsSince(context.time().epochMillis()) : again;
        write(next, () -> outdated.equals(Group.NONE) ? store.insert(next) : store.replace(outdated, next));
    }

    void write(Group next, Supplier<Boolean> statement) {
        call(statement, written -> {
            if (written) {
                guard.learn(next);
            }
        });
    }
}
