package io.github.distributedsupervisor.internal.quorum;

import com.hazelcast.cluster.Address;
import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.protocol.Announcement;
import io.github.distributedsupervisor.internal.protocol.NodeReply;
import io.github.distributedsupervisor.internal.transport.RemovedException;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Renews the lease without a quorum: this node grants it to itself, unless another node says that it was removed from
 * the cluster. This can happen in a long pause, which the process cannot notice by itself.
 */
final class OwnLeases extends PeerLeases {

    private final QuorumGuard guard;

    private final FormerPeers formerPeers;
    private volatile long refusedAtNanos;
    private volatile boolean refused;

    OwnLeases(Parts parts, QuorumGuard guard) {
        super(parts);
        this.guard = guard;

        this.formerPeers = new FormerPeers(context.transport());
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
            formerPeers.forgetAllBut(peers.keySet());
        }
    }

    private void answered(String peer, Address address, @Nullable NodeReply reply, @Nullable Throwable failure) {
        if (reply != null && reply.confirmedBefore()) {
            guard.meetsConfirmed(peer);
        }
        if (failure instanceof RemovedException && formerPeers.include(peer)) {
            refuse();
        } else if (confirms(reply)) {
            formerPeers.add(peer, address);
        }
    }

    /** Asks the nodes that have confirmed this one whether it is still a member. If none answers, it continues. */
    @Override
    protected @Nullable String recover(boolean outOfPatience) {
        Lease.Moment asked = lease.now();
        if (formerPeers.isEmpty() || (outOfPatience && !refusedLately())) {
            keeper.confirmed(asked);
        } else {
            formerPeers.ask(this::refuse, () -> grantUnlessRefused(asked));
        }
        return refused || outOfPatience ? "it was removed from the cluster" : null;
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
        formerPeers.forgetAllBut(Set.of());
    }
}
