package io.github.distributedsupervisor.internal.coordinator;

import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.LeasePolicy;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.protocol.Announcement;
import io.github.distributedsupervisor.internal.protocol.NodeReply;
import io.github.distributedsupervisor.internal.protocol.NodeRequest.MembershipRequest;
import java.util.function.Consumer;

/**
 * Handles requests about leases and the states of nodes, on the thread that receives them. Other nodes cannot continue
 * without the answers, so nothing may delay them, not even a control thread that hangs.
 */
public record MembershipRequestHandler(NodeDirectory directory, Authority guard, LeasePolicy policy) {

    void handle(MembershipRequest request, Consumer<NodeReply> replyTo) {
        if (request instanceof MembershipRequest.AskLease lease) {
            replyTo.accept(confirmLease(lease.sender()));
        } else if (request instanceof MembershipRequest.RelayLease lease) {
            policy.relay(lease, replyTo);
        } else if (request instanceof MembershipRequest.Bulletin bulletin) {
            replyTo.accept(policy.confirm(bulletin));
        } else if (request instanceof MembershipRequest.Announce announce) {
            directory.learn(announce.sender());
            replyTo.accept(NodeReply.announced(directory.own()));
        } else if (request instanceof MembershipRequest.Terminating terminating) {
            directory.terminating(terminating.sender(), terminating.reason(), terminating.children());
            replyTo.accept(NodeReply.ok(0));
        } else {
            throw new IllegalStateException("no handler for " + request.kind());
        }
    }

    /**
     * Confirms the lease of the sender if it is a member. In any case, learns which nodes the sender counts for a
     * majority.
     */
    private NodeReply confirmLease(Announcement sender) {
        boolean isMember = directory.isMember(sender.node());
        if (isMember) {
            directory.learn(sender);
        } else {
            guard.learn(sender, false);
        }
        return isMember && guard.confirm(sender.node(), sender.state(), directory.members())
                ? NodeReply.confirmed(directory.own(), guard.wasConfirmed())
                : NodeReply.notConfirmed(guard.wasConfirmed());
    }
}
