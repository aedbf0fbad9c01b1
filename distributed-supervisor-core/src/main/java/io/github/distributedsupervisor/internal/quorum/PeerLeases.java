package io.github.distributedsupervisor.internal.quorum;

import io.github.distributedsupervisor.internal.cluster.LeasePolicy;
import io.github.distributedsupervisor.internal.decisions.NodeState;
import io.github.distributedsupervisor.internal.protocol.Announcement;
import io.github.distributedsupervisor.internal.protocol.NodeReply;
import io.github.distributedsupervisor.internal.protocol.NodeRequest;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gets leases from the other nodes, and relays theirs in a large cluster. */
abstract class PeerLeases extends LeasePolicy {

    protected final QuorumGuard guard;
    protected final LeaseRelay relay;

    PeerLeases(Parts parts, QuorumGuard guard) {
        super(parts);
        this.guard = guard;
        this.relay = new LeaseRelay(parts.context(), parts.thread());
    }

    @Override
    public void relay(NodeRequest.MembershipRequest.RelayLease request, Consumer<NodeReply> replyTo) {
        relay.relay(request, replyTo);
    }

    @Override
    public NodeReply confirm(NodeRequest.MembershipRequest.Bulletin bulletin) {
        return relay.confirm(bulletin);
    }

    /** A node that has left must not confirm a lease, and this answer may be the first to say that it has left. */
    boolean confirms(@Nullable NodeReply reply) {
        Announcement other = learn(reply);
        return other != null && other.state() != NodeState.ABSENT;
    }

    void noteConfirmed(String peer, @Nullable NodeReply reply) {
        if (reply != null && reply.confirmedBefore()) {
            guard.meetsConfirmed(peer);
        }
    }
}
