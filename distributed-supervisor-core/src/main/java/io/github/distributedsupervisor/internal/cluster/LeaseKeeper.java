package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Renews the lease of this node several times per lease, in the way of its {@link LeasePolicy}. The lease ends when
 * this fails, or when this process was paused. Then the children handle nothing, and this class asks again at once.
 * Either the lease is confirmed and the children continue, or the children are stopped. All this runs on a
 * separate thread, so that nothing can delay it.
 */
public final class LeaseKeeper {

    private static final Logger LOG = LogText.logger(LeaseKeeper.class);
    public static final int ROUNDS_PER_LEASE = 4;
    private static final long EAGER_MILLIS = 50;

    public final LeasePolicy policy;
    private final Lease lease;
    private final Time time;
    private final long periodMillis;
    private final GracePeriod gracePeriod;
    private final Children children;
    private final Timer thread;
    private final String exceptEntities;
    private final CompletableFuture<@Nullable Void> first = new CompletableFuture<>();
    private final Object lock = new Object();
    /** Guarded by the lock. */
    private final List<Confirmation> confirmations = new ArrayList<>();

    private final AtomicBoolean queued = new AtomicBoolean();
    private boolean soon;
    private volatile boolean suspended;
    private volatile boolean started;
    private volatile boolean closed;

    /**
     * A caller that waits until the lease is confirmed by answers to a question that was asked after {@code since}.
     *
     * @param confirmed gets false if other nodes may have taken over in between
     */
    private record Confirmation(Lease.Moment since, CompletableFuture<Boolean> confirmed) {}

    /** What the keeper needs from the children of this node. No method blocks. */
    public interface Children {
        /** Stops those that need the lease of their node, because other nodes may run them. */
        void stop();

        /** Lets them run, again or for the first time. */
        void letRun();

        /** Those that a short lease holds. */
        ShortLeases.Held held();

        /** Whether none is here. */
        boolean areGone();

        /** The same, except for those that ignore their interruption, or need only a short lease. */
        boolean areStopped();

        /** Starts a pass over the records. */
        void reconcile();

        /** Gives those that cannot answer without the store to other nodes. */
        void handOffDurable();
    }

    /** @param thread used only by this class and its policy */
    public LeaseKeeper(NodeContext context, Children children, Timer thread) {
        this.lease = context.guard().lease();
        this.time = lease.time();
        this.periodMillis = Math.max(1, lease.length().toMillis() / ROUNDS_PER_LEASE);
        this.children = children;
        this.thread = thread;
        this.exceptEntities = context.guard().shortLeases().exist() ? ". Its entities need only the database" : "";
        this.policy = context.guard().policy(new LeasePolicy.Parts(context, this, thread, children));
        // other nodes start the children after the margin, so they must stop before
        this.gracePeriod = new GracePeriod(Authority.marginOf(lease.length()).toMillis() / 2);
    }

    /** Begins to ask for a lease. Completes when this node has its first one, or should not wait for it any longer. */
    public CompletableFuture<?> start(boolean takesChildren) {
        started = true;
        thread.repeat(0, periodMillis, this::turn);
        return policy.start(takesChildren, first);
    }

    /**
     * Called before a node that has resigned comes back. Others may have taken over since, as after the loss of a lease,
     * but that is no reason for a warning.
     */
    public CompletableFuture<Void> noteResignation() {
        return CompletableFuture.runAsync(
                () -> {
                    gracePeriod.begin(time.millis());
                    if (shouldStopChildren()) {
                        children.stop();
                    }
                },
                thread);
    }

    /** Ends the lease until {@link #resume}, because this node is about to join another cluster. */
    public void suspend() {
        synchronized (lock) {
            suspended = true;
            lease.drop();
        }
    }

    /** Asks for a lease again, in the cluster to which this node belongs now. */
    public void resume() {
        policy.moved();
        failConfirmations(new TimeoutException("this node has joined another cluster"));
        suspended = false;
        turnNow();
    }

    public boolean isSuspended() {
        return suspended;
    }

    public void close() {
        closed = true;
        policy.close();
        failConfirmations(new IllegalStateException("the supervisor is closed"));
    }

    /**
     * Asks the other nodes once more. Completes when their answers renew the lease. This proves that no other node had
     * taken over the children before the call, so it fails if they were stopped meanwhile. It may never complete. It
     * completes at once before {@link #start}, when this node runs no children yet. Any thread.
     */
    public CompletableFuture<@Nullable Void> confirmation() {
        return renewal()
                .thenAcceptAsync(
                        unbroken -> {
                            if (!unbroken) {
                                throw new CompletionException(
                                        new TimeoutException("this node has lost its lease meanwhile"));
                            }
                        },
                        Runnable::run);
    }

    private CompletableFuture<Boolean> renewal() {
        if (!started) {
            return CompletableFuture.completedFuture(true);
        }
        CompletableFuture<Boolean> confirmed = new CompletableFuture<>();
        boolean asked;
        synchronized (lock) {
            asked = !confirmations.isEmpty();
            confirmations.add(new Confirmation(lease.now(), confirmed));
        }
        if (!asked) { // otherwise the answers to the current question lead to the next one
            turnNow();
        }
        return confirmed;
    }

    /**
     * Reads something, and completes after a {@link #confirmation}. After {@link #start}, this proves
     * that the result was not outdated. A read is repeated if this node had no lease at its beginning or loses it
     * while it waits for the confirmation, which may come only after a split has ended. Any thread.
     */
    public <T extends @Nullable Object> CompletableFuture<T> confirmedRead(Supplier<CompletableFuture<T>> read) {
        boolean held = !started || lease.holds();
        return read.get()
                .thenComposeAsync(
                        result -> renewal()
                                .thenComposeAsync(
                                        unbroken -> held && unbroken
                                                ? CompletableFuture.completedFuture(result)
                                                : confirmedRead(read),
                                        Runnable::run),
                        Runnable::run);
    }

    private void failConfirmations(Exception why) {
        takeConfirmations(each -> true).forEach(each -> each.confirmed().completeExceptionally(why));
    }

    private List<Confirmation> takeConfirmations(Predicate<Confirmation> which) {
        synchronized (lock) {
            List<Confirmation> taken = new ArrayList<>();
            confirmations.removeIf(each -> which.test(each) && taken.add(each));
            return taken;
        }
    }

    /** Starts a turn now. Several calls lead to only one turn, because each answer of a round may call this. */
    public void turnNow() {
        if (!queued.getAndSet(true)) {
            thread.execute(() -> {
                queued.set(false);
                turn();
            });
        }
    }

    /** Throws nothing. After an exception, the turns would not be repeated, and the children would wait for ever. */
    private void turn() {
        if (!started || closed || policy.hasResigned()) {
            return;
        }
        try {
            long wait = isEagerAfterRound() ? EAGER_MILLIS : lease.leftMillis();
            if (wait < periodMillis && !soon) { // to notice the end of the lease at once
                thread.after(wait, this::eagerTurn);
                soon = true;
            }
        } catch (Throwable e) {
            // the next regular turn tries again
        }
    }

    /** Asks the other nodes. Returns whether the next turn should come soon. */
    private boolean isEagerAfterRound() {
        try {
            // first, because this process may be paused before it checks the lease
            Lease.Moment asked = lease.now();
            boolean eager = !lease.holds() || lease.lapsed() || gracePeriod.isUp();
            round(eager, asked);
            return eager;
        } catch (Throwable e) {
            return failed(e);
        }
    }

    private void eagerTurn() {
        soon = false;
        turn();
    }

    private boolean failed(Throwable thrown) {
        FatalError.survived(LOG, "keeping the lease", thrown);
        try {
            beginGracePeriod();
            if (!lease.holds() && gracePeriod.outOfPatience(time.millis())) {
                stopChildren("it cannot keep its lease");
            }
        } catch (Throwable e) {
            // the next turn tries again
        }
        return !lease.holds();
    }

    private void round(boolean eager, Lease.Moment asked) {
        if (!lease.memberRuns()) {
            beginGracePeriod();
            stopChildren("its Hazelcast member has ended");
        } else if (!eager) {
            policy.renew(asked);
        } else if (!suspended) {
            recover();
        }
    }

    /** Whether the lease holds again after it had ended, even if it had ended only between two turns. */
    private boolean isBack() {
        return (gracePeriod.isUp() || lease.lapsed()) && lease.holds();
    }

    // ---- while the lease holds

    /** Renews the lease after answers that also prove that no other node had taken over when they were asked. */
    public void confirmed(Lease.Moment asked) {
        renew(asked, each -> each.since().nanos() - asked.nanos() <= 0);
    }

    /** Renews the lease without such a proof, so that each {@link #confirmation} still waits. */
    public void extend(Lease.Moment asked) {
        renew(asked, each -> false);
    }

    private void renew(Lease.Moment asked, Predicate<Confirmation> proven) {
        List<Confirmation> settled = List.of();
        boolean unbroken;
        synchronized (lock) {
            unbroken = !gracePeriod.hasStoppedChildren();
            if (!suspended) {
                lease.renew(asked);
                settled = takeConfirmations(proven);
                if (lease.holds()) {
                    first.complete(null);
                }
                if (!confirmations.isEmpty() || isBack()) {
                    turnNow(); // to ask again, or to let the children go on at once
                }
            }
        }
        settled.forEach(each -> each.confirmed().complete(unbroken));
    }

    // ---- when the lease has ended

    private void recover() {
        if (lease.holds()) {
            recovered();
            return;
        }
        beginGracePeriod();
        String why = policy.recover(gracePeriod.outOfPatience(time.millis()));
        if (why != null && !lease.holds()) {
            stopChildren(why);
        }
    }

    private void beginGracePeriod() {
        if (!lease.holds() && gracePeriod.begin(time.millis()) && gracePeriod.everHeld()) {
            LOG.warn(
                    "this node has lost its lease: its children handle no messages until other nodes confirm it again{}",
                    exceptEntities);
        }
    }

    private void stopChildren(String why) {
        if (shouldStopChildren()) {
            LOG.warn("this node stops its children: {}{}", why, lease.memberRuns() ? exceptEntities : "");
            children.stop();
        }
    }

    private boolean shouldStopChildren() {
        synchronized (lock) {
            return gracePeriod.shouldStopChildren();
        }
    }

    private void recovered() {
        List<Confirmation> outdated;
        synchronized (lock) {
            if (suspended) {
                return; // the caller of suspend() stops the children, and they must not run after that
            }
            if (gracePeriod.everHeld() && gracePeriod.isUp()) {
                LOG.info("this node has a lease again after {} ms", gracePeriod.upMillis(time.millis()));
            }
            outdated = gracePeriod.hasStoppedChildren() ? takeConfirmations(each -> true) : List.of();
            gracePeriod.end();
            lease.clearLapse();
            policy.recovered();
            children.letRun();
        }
        outdated.forEach(each -> each.confirmed().complete(false));
    }
}
