package io.github.distributedsupervisor.internal.quorum;

import com.hazelcast.cluster.Address;
import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.protocol.Announcement;
import io.github.distributedsupervisor.internal.protocol.NodeReply;
import io.github.distributedsupervisor.internal.transport.RemovedException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Renews the lease without a quorum: this node grants it to itself, unless another node says that it was removed from
 * the cluster. This can happen in a long pause, which the process cannot notice by itself.
 */
final class OwnLeases extends PeerLeases {

    /** The nodes that have confirmed the lease of this node. After a pause, it asks them whether it is still a member. */
    private final Map<String, Address> formerPeers = new ConcurrentHashMap<>();

    private volatile long refusedAtNanos;
    private volatile boolean refused;

    OwnLeases(Parts parts, QuorumGuard guard) {
        super(parts, guard);
    }

    /** This node continues after this time if nobody answers, so it gives slow nodes more time. */
    @Override
    protected long patienceMillis() {
        return lease.length().toMillis();
    }

    @Override
    protected boolean isConfirmed() {
        return lease.holds();
    }

    @Override
    protected void renew(Lease.Moment asked, boolean urgent) {
        grantUnlessRefused(asked);
        directory.askNewMembers(); // a member may not have known this node when it was asked for the first time
        Map<String, Address> peers = directory.electorate();
        if (!relay.ask(urgent, nodes -> true)) {
            Announcement own = directory.own();
            peers.forEach((peer, address) ->
                    askForLease(peer, own, (reply, failure) -> answered(peer, address, reply, failure)));
        }
        if (lease.holds()) { // else this process was paused, and the missing nodes may have removed it
            formerPeers.keySet().retainAll(peers.keySet());
        }
    }

    private void answered(String peer, Address address, @Nullable NodeReply reply, @Nullable Throwable failure) {
        noteConfirmed(peer, reply);
        if (failure instanceof RemovedException && formerPeers.containsKey(peer)) {
            refuse();
        } else if (confirms(reply)) {
            formerPeers.put(peer, address);
        }
    }

    /** Asks the nodes that have confirmed this one whether it is still a member. If none answers, it continues. */
    @Override
    protected @Nullable String recover(boolean outOfPatience) {
        Lease.Moment asked = lease.now();
        if (formerPeers.isEmpty() || (outOfPatience && !refusedLately())) {
            keeper.confirmed(asked);
        } else {
            askFormerPeers(asked);
        }
        return refused || outOfPatience ? "it was removed from the cluster" : null;
    }

    /** Grants the lease when all of them say that this node is still a member of their cluster. */
    private void askFormerPeers(Lease.Moment asked) {
        AtomicInteger missing = new AtomicInteger(formerPeers.size());
        BiConsumer<@Nullable Boolean, @Nullable Throwable> answered = (member, failure) -> {
            if (Boolean.FALSE.equals(member)) {
                refuse();
            } else if (member != null && missing.decrementAndGet() == 0) {
                grantUnlessRefused(asked);
            }
        };
        for (Address address : formerPeers.values()) {
            var unused = context.transport().isMemberFor(address).whenCompleteAsync(answered, Runnable::run);
        }
    }

    private void grantUnlessRefused(Lease.Moment asked) {
        if (!refusedLately()) {
            keeper.confirmed(asked);
        }
    }

    private void refuse() {
        refusedAtNanos = lease.time().nanos();
        refused = true;
        lease.drop();
    }

    private boolean refusedLately() {
        return refused && lease.time().nanos() - refusedAtNanos < patienceMillis() * 2_000_000;
    }

    @Override
    protected void recovered() {
        refused = false;
    }

    @Override
    protected void moved() {
        formerPeers.clear();
    }
}
