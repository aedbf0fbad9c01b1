package io.github.distributedsupervisor.internal.cluster.majority;

import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.LeasePolicy;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Renews the lease when a quorum of nodes has confirmed it. */
final class QuorumLeases extends LeasePolicy {

    private final QuorumGuard guard;
    private final DeathWatch deaths;
    private final LeaseRetries retries;
    private Set<String> lastConfirmedBy = Set.of();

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

    QuorumLeases(Parts parts, QuorumGuard guard, ProcessLocks locks) {
        super(parts);
        this.guard = guard;
        this.deaths = new DeathWatch(parts, guard, locks);
        this.retries = new LeaseRetries(context.settings());
    }

    @Override
    protected CompletableFuture<?> start(boolean takesChildren, CompletableFuture<?> firstLease) {
        deaths.start();
        return super.start(takesChildren, firstLease);
    }

    @Override
    protected void close() {
        deaths.close();
    }

    @Override
    protected void renew(Lease.Moment asked) {
        directory.askNewMembers(); // a member may not have known this node when it was asked for the first time
        Set<String> before = guard.present();
        Set<String> peers = directory.electorate().keySet();
        if (!guard.present().equals(before)) {
            deaths.lookSoon();
        }
        Round round =
                new Round(asked, guard.needed(), guard.present(), ConcurrentHashMap.newKeySet(), new AtomicBoolean());
        if (directory.state() != NodeState.ABSENT && guard.mayConfirm()) {
            count(directory.self(), round);
        }
        lastConfirmedBy = round.confirmedBy();
        Announcement own = directory.own();
        peers.forEach(peer -> askForLease(peer, own, (reply, failure) -> {
            boolean confirmedBefore = reply != null && reply.confirmedBefore();
            if (confirmedBefore) {
                guard.meetsConfirmed(peer);
            }
            if (confirms(reply)) {
                if (confirmedBefore) {
                    guard.joinsFormedCluster();
                }
                count(peer, round);
            }
        }));
    }

    /** A node that has left must not confirm a lease, and this answer may be the first to say that it has left. */
    private boolean confirms(@Nullable NodeReply reply) {
        Announcement other = learn(reply);
        return other != null && other.state() != NodeState.ABSENT;
    }

    /** Counts a node that has confirmed the lease. */
    private void count(String node, Round round) {
        round.confirmedBy().add(node);
        int needed = Math.max(round.needed(), guard.needed()); // an answer may have told this node of further nodes
        if (round.confirmedBy().size() >= needed && round.over().compareAndSet(false, true)) {
            if (round.nodes().contains(directory.self())) { // else this node has joined another cluster since
                guard.confirmedBy(round.nodes(), round.asked());
            }
            keeper.confirmed(round.asked());
        }
    }

    @Override
    protected @Nullable String recover(boolean outOfPatience) {
        if (retries.asksAll(directory.members().size(), lease.time().millis())) {
            renew(lease.now());
        } else if (!outOfPatience) {
            tryOne();
        }
        boolean tooFew = !guard.isQuorum(guard.present().size()); // then there is no reason to wait for answers
        return tooFew || outOfPatience ? "fewer nodes answer than a quorum requires" : null;
    }

    private void tryOne() {
        String peer = retries.nextToTry(directory.electorate().keySet(), lastConfirmedBy);
        if (peer != null) {
            askForLease(peer, directory.own(), (reply, failure) -> {
                if (confirms(reply)) {
                    retries.endPause();
                    keeper.turnNow();
                }
            });
        }
    }

    @Override
    protected void moved() {
        retries.endPause();
    }
}
