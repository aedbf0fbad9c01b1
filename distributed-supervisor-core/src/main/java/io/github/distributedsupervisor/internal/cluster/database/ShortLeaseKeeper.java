package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.LeaseKeeper;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.LeaseRow;
import io.github.distributedsupervisor.internal.records.LeaseStore;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Renews the short lease of this process, and ends those of others that stand still. One statement runs at a time, on a thread of
 * its own. All decisions are made on the thread of the node's lease, which never blocks.
 */
final class ShortLeaseKeeper {

    private static final Logger LOG = LogText.logger(ShortLeaseKeeper.class);

    /** After a pause of this process, a renewal gets this long to show that nobody has taken its listeners. */
    private static final int TICKS_OF_PATIENCE = 1;

    private final NodeContext context;
    private final GroupGuard guard;
    private final KnownLeases leases;
    private final ShortLeases.Held held;
    private final LeaseKeeper.Children children;
    private final LeaseStore store;
    private final ShortLeaseTimes times;
    private final Time time;
    private final Timer thread;
    private final Executor database;
    private final Executor rollbacks;
    private final AtomicBoolean hurried = new AtomicBoolean();
    private final CompletableFuture<Boolean> withdrawn = new CompletableFuture<>();

    /** The lease whose row this process has inserted. It may not have held yet. */
    private ShortLeases.@Nullable Own current;

    /** A lease that was given up, and may still have its row. */
    private @Nullable String former;

    private long beat;
    private Group list = Group.NONE;

    /** When the last renewal that counted was sent, and when it was answered. */
    private long sentMillis;

    private long renewedMillis;

    /** Counts ticks instead of time, so that a pause of this process alone stops no child. */
    private long ticksOfLapse;

    private boolean busy;
    private boolean again;
    private Timer.Task eager = () -> {};
    private volatile boolean started;
    private volatile boolean closes;

    ShortLeaseKeeper(NodeContext context, GroupGuard guard, LeaseKeeper.Children children, Timer thread) {
        this.context = context;
        this.guard = guard;
        this.leases = guard.leases;
        this.held = children.held();
        this.children = children;
        this.store = guard.setup.leases().store();
        this.times = leases.times;
        this.time = guard.lease().time();
        this.thread = thread;
        this.database = context.threads().ownThread("short-lease");
        this.rollbacks = context.threads().ownThread("rollback");
    }

    void start() {
        started = true;
        thread.repeat(0, times.periodMillis(), () -> guarded(this::tick));
    }

    /** Renews soon, because this process has something to tell or to find out. Any thread. */
    void hurry() {
        if (started && !hurried.getAndSet(true)) {
            thread.execute(() -> {
                hurried.set(false);
                guarded(this::step);
            });
        }
    }

    /** Gives the lease up for good. Completes when its row is deleted, or that has failed. Any thread. */
    CompletableFuture<Boolean> withdraw() {
        closes = true;
        hurry();
        return started ? withdrawn : CompletableFuture.completedFuture(true);
    }

    /** Throws nothing, because the ticks would not be repeated after that. */
    private static void guarded(Runnable step) {
        try {
            step.run();
        } catch (Throwable e) {
            FatalError.survived(LOG, "keeping the short lease", e);
        }
    }

    private void tick() {
        ShortLeases.Own own = leases.own();
        if (own != null && !guard.memberRuns()) {
            giveUp();
        } else if (own != null && !own.lease().holds()) {
            lapses(++ticksOfLapse);
        }
        if (!busy) {
            step();
        }
    }

    private void lapses(long ticks) {
        held.returnCalls();
        if (times.lengthMillis() + ticks * times.periodMillis() > times.stopMillis()) {
            LOG.atLevel(children.areGone() ? Level.DEBUG : Level.INFO)
                    .log("this node stops its entities until it has a short lease again");
            giveUp();
        } else if (ticks > TICKS_OF_PATIENCE
                && time.millis() - sentMillis + times.periodMillis()
                        >= guard.lease().length().toMillis()) {
            held.stopListeners();
        }
    }

    private void giveUp() {
        ShortLeases.Own own = current;
        if (own != null) {
            own.lease().revoke();
            current = null;
            former = own.id();
            leases.use(null);
            held.stopWithoutLease();
        }
    }

    private void step() {
        again = busy;
        if (busy) {
            return;
        }
        boolean ends = closes || !guard.memberRuns();
        if (ends) {
            giveUp();
        }
        String over = former;
        if (over != null) {
            call(
                    () -> {
                        store.withdraw(over);
                        return true;
                    },
                    deleted -> {
                        former = null; // only now, so that nobody waits for its end after an outage
                        step();
                    });
        } else if (ends) {
            withdrawn.complete(true);
        } else {
            renew();
        }
    }

    private void renew() {
        ShortLeases.Own before = current;
        // each attempt to insert has another id, so that none can bring back a row that was deleted
        ShortLeases.Own own = before != null
                ? before
                : new ShortLeases.Own(
                        guard.setup.leases().ids().get(),
                        guard.lease().shortened(Duration.ofMillis(times.lengthMillis())));
        LeaseRow row = new LeaseRow(
                own.id(),
                ++beat,
                times.endMillis(),
                guard.setup.id(),
                context.directory().self(),
                leases.wishes.next(time.millis()));
        Set<String> known = leases.watch.beginRead();
        Lease.Moment sent = own.lease().now();
        call(() -> before == null ? store.begin(row) : store.renew(row), reading -> {
            guard.learn(reading.list()); // first, because a child of a dropped node must not get one more turn
            guard.counted(reading.list());
            boolean anyEnded = leases.see(known, reading);
            if (before == null || before.equals(current)) {
                renewed(own, row, reading, sent);
            }
            if (anyEnded) {
                afterEnd();
            }
            endNext();
        });
    }

    private void renewed(ShortLeases.Own own, LeaseRow row, LeaseStore.Reading reading, Lease.Moment sent) {
        current = own;
        boolean restored = guard.rules.wentBack(list, reading.list()); // it may have brought back a deleted row
        boolean missedTakes = guard.rules.mayHaveMissedTakes(own.lease().isOver(), guard.wasOutsideSince(sentMillis));
        list = reading.list();
        if (reading.leases().stream().noneMatch(each -> each.id().equals(row.id()) && each.beat() == row.beat())) {
            LOG.atLevel(children.areGone() ? Level.DEBUG : Level.WARN)
                    .log(
                            "this node has lost its short lease, because it has not reached the database for {} ms. Its entities and"
                                    + " listeners start again, here or on another node. If long pauses of the JVM are the cause, give"
                                    + " it more memory or processor time, or raise distributed-supervisor.lease",
                            time.millis() - sentMillis);
            giveUp();
            again = true;
        } else if (leases.own() != null && (restored || missedTakes)) {
            giveUp();
            again = true;
        } else if (guard.mayHoldEntities(list)) {
            // the waits of a list follow from the leases of its nodes, which may be shorter
            extend(own, sent.minusMillis(Math.max(0, times.lengthMillis() - list.leaseMillis())));
            serve(own, reading.leases());
        }
    }

    private void extend(ShortLeases.Own own, Lease.Moment sent) {
        long now = time.millis();
        if (leases.own() != null) {
            leases.paused(now - renewedMillis);
        }
        renewedMillis = now;
        sentMillis = TimeUnit.NANOSECONDS.toMillis(sent.nanos());
        own.lease().renew(sent);
        if (!own.lease().holds()) {
            again = true; // the statement has taken longer than the lease
            return;
        }
        ticksOfLapse = 0;
        if (leases.own() == null) {
            own.lease().clearLapse();
            leases.use(own);
            goOn();
        } else if (own.lease().lapsed()) {
            own.lease().clearLapse();
            goOn();
        }
    }

    private void goOn() {
        held.goOn();
        children.reconcile();
    }

    private void serve(ShortLeases.Own own, List<LeaseRow> rows) {
        Map<String, String> askers = Wishes.askersOf(own.id(), rows);
        boolean alsoIdle = leases.sharesEntities();
        if (alsoIdle || !askers.isEmpty()) {
            held.yieldTo(askers, alsoIdle);
            held.recover(Wishes.expectedOf(own.id(), rows));
        }
        eager.cancel();
        if (leases.hasSeenWishes()) {
            eager = thread.after(times.eagerMillis(), this::hurry);
        }
    }

    private void endNext() {
        leases.overdue()
                .ifPresent(row -> call(() -> store.end(row), deleted -> {
                    if (deleted) {
                        LOG.info("the short lease of {} has ended", LogText.of(leases.addressOf(row)));
                        rollbacks.execute(() -> store.rollBackTurnsOf(row.id()));
                        leases.deleted(row);
                        afterEnd();
                        again = true; // the own lease must not lapse while this node ends many others
                    }
                }));
    }

    private void afterEnd() {
        Set<String> addresses = leases.addressesWithoutLease();
        if (!addresses.isEmpty()) {
            guard.setup.leases().onSilence().accept(addresses);
        }
        if (guard.isAdmitted() && leases.takeEndOfStandby()) {
            guard.setup.records().lookForReleased(); // the map does not know the entities of a standby
        }
    }

    /** Runs a statement, and continues on the thread of the keeper unless it has failed. */
    private <T> void call(Supplier<T> statement, Consumer<T> then) {
        busy = true;
        var unused = CompletableFuture.supplyAsync(statement, database)
                .whenCompleteAsync((result, failure) -> guarded(() -> answered(result, failure, then)), thread);
    }

    private <T> void answered(@Nullable T result, @Nullable Throwable failure, Consumer<T> then) {
        busy = false;
        if (result == null) {
            LOG.debug("a statement about the short leases has failed", failure);
            leases.watch.interrupt();
            if (closes) {
                withdrawn.complete(false);
            }
            return;
        }
        then.accept(result);
        if (again && !busy) {
            step();
        }
    }
}
