package io.github.distributedsupervisor.internal.cluster;

import com.hazelcast.cluster.Address;
import io.github.distributedsupervisor.internal.decisions.NodeState;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.MembershipRequest;
import io.github.distributedsupervisor.internal.transport.RemovedException;
import io.github.distributedsupervisor.internal.transport.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the lease of this node by asking the other nodes several times per lease. The lease ends when they do not
 * answer, or when this process was paused. Then the children handle nothing, and this class asks the other nodes at
 * once. Either they confirm the lease and the children continue, or the children are stopped. All this runs on a
 * separate thread, so that nothing can delay it.
 */
public final class LeaseKeeper {

    private static final Logger LOG = LoggerFactory.getLogger(LeaseKeeper.class);
    static final int ROUNDS_PER_LEASE = 4;
    private static final long EAGER_MILLIS = 50;

    private final NodeDirectory directory;
    private final Transport transport;
    private final QuorumGuard guard;
    private final Lease lease;
    private final Time time;
    private final long periodMillis;
    private final long patienceMillis;
    private final GracePeriod gracePeriod;
    private final Runnable onLost;
    private final Runnable onHeld;
    private final ScheduledExecutorService thread;
    private final CompletableFuture<@Nullable Void> first = new CompletableFuture<>();
    private final Object lock = new Object();
    private final FormerPeers formerPeers;
    private final LeaseRelay relay;
    private final LeaseRetries retries;

    private volatile long refusedAtNanos;
    private volatile boolean refused;
    /** Guarded by the lock. */
    private final List<Confirmation> confirmations = new ArrayList<>();

    private final AtomicBoolean queued = new AtomicBoolean();
    private boolean soon;
    private Set<String> lastConfirmedBy = Set.of();
    private volatile boolean suspended;
    private volatile boolean started;
    private volatile boolean closed;

    /** A caller that waits until the lease is confirmed by answers to a question that was asked after {@code since}. */
    private record Confirmation(Lease.Moment since, CompletableFuture<@Nullable Void> confirmed) {}

    /**
     * One round of questions.
     *
     * @param asked when the nodes were asked; the lease starts then
     * @param needed how many nodes had to confirm the lease at that time
     * @param nodes the nodes that were connected at that time
     * @param confirmedBy the nodes that have confirmed the lease; each counts only once
     * @param over whether enough nodes have confirmed it; later answers change nothing
     */
    private record Round(
            Lease.Moment asked, int needed, Set<String> nodes, Set<String> confirmedBy, AtomicBoolean over) {}

    /**
     * The two actions run on the thread of the keeper and must not block.
     *
     * @param onLost stops the children of this node, because other nodes may run them
     * @param onHeld lets the children of this node run, again or for the first time
     * @param thread used only by this class and the relay
     */
    public LeaseKeeper(
            NodeContext context, LeaseRelay relay, Runnable onLost, Runnable onHeld, ScheduledExecutorService thread) {
        Duration length = context.settings().lease();
        this.directory = context.directory();
        this.transport = context.transport();
        this.guard = context.guard();
        this.formerPeers = new FormerPeers(transport);
        this.relay = relay;
        this.retries = new LeaseRetries(context.settings());
        this.lease = guard.lease();
        this.time = lease.time();
        this.periodMillis = Math.max(1, length.toMillis() / ROUNDS_PER_LEASE);
        // with a quorum, other nodes start the children after the margin, so they must have stopped here by then;
        // without one, this node continues after this time if nobody answers, so it gives slow nodes more time
        this.patienceMillis =
                guard.quorum().isOn() ? QuorumGuard.marginOf(length).toMillis() / 2 : length.toMillis();
        this.gracePeriod = new GracePeriod(patienceMillis);
        this.onLost = onLost;
        this.onHeld = onHeld;
        this.thread = thread;
    }

    /** Begins to ask the other nodes. Completes when this node has its first lease. */
    public CompletableFuture<@Nullable Void> start() {
        started = true;
        thread.scheduleWithFixedDelay(this::turn, 0, periodMillis, TimeUnit.MILLISECONDS);
        return first;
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
        formerPeers.forgetAllBut(Set.of());
        failConfirmations(new TimeoutException("this node has joined another cluster"));
        suspended = false;
        retries.endPause();
        turnNow();
    }

    public void close() {
        closed = true;
        failConfirmations(new IllegalStateException("closed"));
    }

    /**
     * Asks the other nodes once more. Completes when their answers renew the lease. This proves that no other node had
     * taken over the children before the call. It may never complete. Without a quorum, it completes at once if the
     * lease holds. It also completes at once before {@link #start}, when this node runs no children yet. Any thread.
     */
    public CompletableFuture<@Nullable Void> confirmation() {
        if (!started || (!guard.quorum().isOn() && lease.holds())) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<@Nullable Void> confirmed = new CompletableFuture<>();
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
     * Reads something, and completes after a {@link #confirmation}. With a quorum and after {@link #start}, this proves
     * that the result was not outdated. A read that began without a lease is repeated, because the confirmation may
     * come only after a split has ended. Any thread.
     */
    public <T extends @Nullable Object> CompletableFuture<T> confirmedRead(Supplier<CompletableFuture<T>> read) {
        boolean held = !started || lease.holds();
        CompletableFuture<T> confirmed = read.get()
                .thenComposeAsync(
                        result -> confirmation().thenApplyAsync(done -> result, Runnable::run), Runnable::run);
        return held ? confirmed : confirmed.thenComposeAsync(outdated -> confirmedRead(read), Runnable::run);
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
    private void turnNow() {
        if (!queued.getAndSet(true)) {
            thread.execute(() -> {
                queued.set(false);
                turn();
            });
        }
    }

    /** Throws nothing. After an exception, the turns would not be repeated, and the children would wait for ever. */
    private void turn() {
        if (!started || closed) {
            return;
        }
        try {
            long wait = isEagerAfterRound() ? EAGER_MILLIS : lease.leftMillis();
            if (wait < periodMillis && !soon) { // to notice the end of the lease at once
                thread.schedule(this::eagerTurn, wait, TimeUnit.MILLISECONDS);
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
            renew(asked);
        } else if (!suspended) {
            recover();
        }
    }

    /** Whether the lease holds again after it had ended, even if it had ended only between two turns. */
    private boolean isBack() {
        return (gracePeriod.isUp() || lease.lapsed()) && lease.holds();
    }

    // ---- while the lease holds

    private void renew(Lease.Moment asked) {
        if (!guard.quorum().isOn() && !refusedLately()) {
            confirmed(asked);
        }
        Set<String> present = ask(asked, awaitsConfirmation());
        if (lease.holds()) { // else this process was paused, and the missing nodes may have removed it
            formerPeers.forgetAllBut(present);
        }
    }

    private boolean awaitsConfirmation() {
        synchronized (lock) {
            return !confirmations.isEmpty();
        }
    }

    /**
     * Asks all nodes, and returns them. The lease is renewed as soon as enough of them have confirmed it.
     *
     * @param urgent whether somebody waits for the answers; the relay would delay them
     */
    private Set<String> ask(Lease.Moment asked, boolean urgent) {
        directory.askNewMembers(); // a member may not have known this node when it was asked for the first time
        Map<String, Address> peers = directory.electorate();
        Round round =
                new Round(asked, guard.needed(), guard.present(), ConcurrentHashMap.newKeySet(), new AtomicBoolean());
        boolean mayRun = directory.state() != NodeState.ABSENT;
        if (mayRun && !guard.mayBeLeftBehind()) {
            count(directory.self(), round);
        }
        lastConfirmedBy = round.confirmedBy();
        if (relay.ask(urgent, nodes -> isEnough(nodes, round))) {
            return peers.keySet();
        }
        NodeRequest request = new MembershipRequest.AskLease(directory.own());
        peers.forEach((peer, address) -> transport
                .control(peer, request)
                .whenCompleteAsync(
                        (reply, failure) -> {
                            if (reply != null && reply.confirmedBefore()) {
                                guard.meetsConfirmed(peer);
                            }
                            if (failure instanceof RemovedException && formerPeers.include(peer)) {
                                refuse();
                            } else if (confirms(reply)) {
                                formerPeers.add(peer, address);
                                count(peer, round);
                            }
                        },
                        Runnable::run));
        return peers.keySet();
    }

    private boolean isEnough(List<String> confirmedBy, Round round) {
        confirmedBy.forEach(node -> count(node, round));
        return round.over().get() || !guard.quorum().isOn();
    }

    /** Counts a node that has confirmed the lease. */
    private void count(String node, Round round) {
        round.confirmedBy().add(node);
        int needed = Math.max(round.needed(), guard.needed()); // an answer may have told this node of further nodes
        if (round.confirmedBy().size() >= needed
                && guard.quorum().isOn()
                && round.over().compareAndSet(false, true)) {
            if (round.nodes().contains(directory.self())) { // else this node has joined another cluster since
                guard.confirmedBy(round.nodes(), round.asked());
            }
            confirmed(round.asked());
        }
    }

    private boolean confirms(@Nullable NodeReply reply) {
        if (reply == null || reply.status() != NodeReply.Status.OK || reply.announcement() == null) {
            return false;
        }
        directory.learn(reply.announcement());
        // a node that has left must not confirm a lease, and this answer may be the first to say that it has left
        return reply.announcement().state() != NodeState.ABSENT;
    }

    private void confirmed(Lease.Moment asked) {
        List<Confirmation> settled = List.of();
        synchronized (lock) {
            if (!suspended) {
                lease.renew(asked);
                settled = takeConfirmations(each -> each.since().nanos() - asked.nanos() <= 0);
                if (lease.holds()) {
                    first.complete(null);
                }
                if (!confirmations.isEmpty() || isBack()) {
                    turnNow(); // to ask again, or to let the children go on at once
                }
            }
        }
        settled.forEach(each -> each.confirmed().complete(null));
    }

    private void refuse() {
        if (!guard.quorum().isOn()) { // with a quorum, the number of confirmations decides
            refusedAtNanos = time.nanos();
            refused = true;
            lease.drop();
        }
    }

    private boolean refusedLately() {
        return refused && time.nanos() - refusedAtNanos < patienceMillis * 2_000_000;
    }

    // ---- when the lease has ended

    private void recover() {
        if (lease.holds()) {
            recovered();
            return;
        }
        beginGracePeriod();
        boolean outOfPatience = gracePeriod.outOfPatience(time.millis());
        if (guard.quorum().isOn()) {
            askAgain(outOfPatience);
        } else {
            askFormerPeers(lease.now());
        }
        boolean tooFew = !guard.isQuorum(guard.present().size()); // then there is no reason to wait for answers
        if ((refused || tooFew || outOfPatience) && !lease.holds()) {
            stopChildren(refused ? "it was removed from the cluster" : "fewer nodes answer than min-nodes requires");
        }
    }

    private void askAgain(boolean outOfPatience) {
        if (retries.asksAll(directory.members().size(), time.millis())) {
            ask(lease.now(), true);
            return;
        }
        String peer =
                outOfPatience ? null : retries.nextToTry(directory.electorate().keySet(), lastConfirmedBy);
        if (peer != null) {
            transport
                    .control(peer, new MembershipRequest.AskLease(directory.own()))
                    .thenAcceptAsync(
                            reply -> {
                                if (confirms(reply)) {
                                    retries.endPause();
                                    turnNow();
                                }
                            },
                            Runnable::run);
        }
    }

    private void beginGracePeriod() {
        if (!lease.holds() && gracePeriod.begin(time.millis()) && gracePeriod.everHeld()) {
            LOG.warn(
                    "this node has lost its lease: its children handle no messages until other nodes confirm it again");
        }
    }

    private void stopChildren(String why) {
        if (gracePeriod.shouldStopChildren()) {
            LOG.warn("this node stops its children: {}", why);
            onLost.run();
        }
    }

    private void recovered() {
        synchronized (lock) {
            if (suspended) {
                return; // the caller of suspend() stops the children, and onHeld must not run after that
            }
            if (gracePeriod.everHeld() && gracePeriod.isUp()) {
                LOG.info("this node has a lease again after {} ms", gracePeriod.upMillis(time.millis()));
            }
            gracePeriod.end();
            lease.clearLapse();
            refused = false;
            onHeld.run();
        }
    }

    /**
     * Asks for the lease when there is no quorum. This process may have been paused for so long that the others have
     * removed it, and it cannot notice this by itself. So it asks the nodes that have confirmed it before whether it is
     * still a member of their cluster. If none of them answers, this node continues.
     */
    private void askFormerPeers(Lease.Moment asked) {
        boolean nobodyAnswers = gracePeriod.outOfPatience(time.millis()) && !refusedLately();
        if (formerPeers.isEmpty() || nobodyAnswers) {
            confirmed(asked);
            return;
        }
        formerPeers.ask(this::refuse, () -> {
            if (!refusedLately()) {
                confirmed(asked);
            }
        });
    }
}
