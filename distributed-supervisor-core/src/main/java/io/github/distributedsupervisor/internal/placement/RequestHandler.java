package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.AuditRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.MembershipRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.Query;
import io.github.distributedsupervisor.internal.transport.Receiver;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** Receives the messages and requests of other nodes, and passes each request to the handler of its family. */
public record RequestHandler(
        ChildHost host,
        ChildRequestHandler children,
        ChildQueries queries,
        NodeDirectory directory,
        Authority guard,
        Assignments assignments,
        Checks checks,
        BiConsumer<NodeRequest.LoanRequest, Consumer<NodeReply>> loans)
        implements Receiver {

    private static final Logger LOG = LogText.logger(RequestHandler.class);

    @Override
    public void deliver(Envelope envelope, Consumer<Reply> replyTo) {
        host.deliver(envelope, replyTo);
    }

    /**
     * A client or a standby has no lease, and goes by the other members. Without a database, a node that needs nobody's
     * confirmation does not count: the other side may run the same children, and only the merge ends that.
     */
    @Override
    public boolean isOnActiveSide() {
        if (guard.holds()) {
            return guard.standing() != null || guard.report().needed() > 1;
        }
        return !guard.isAdmitted() && directory.knowsActiveNode();
    }

    @Override
    public void control(NodeRequest request, Consumer<NodeReply> replyTo) {
        attempt(request, replyTo, () -> {
            if (request instanceof MembershipRequest about) {
                handle(about, replyTo);
            } else if (request instanceof AuditRequest audit) {
                handle(audit, replyTo);
            } else if (request instanceof NodeRequest.LoanRequest loan) {
                loans.accept(loan, replyTo);
            } else if (request instanceof Query query) {
                queries.handle(query, replyTo);
            } else {
                children.handle((ChildRequest) request, replyTo);
            }
        });
    }

    /**
     * Handles requests about leases and the states of nodes, on the thread that receives them. Other nodes cannot continue
     * without the answers, so nothing may delay them, not even a control thread that hangs.
     */
    private void handle(MembershipRequest request, Consumer<NodeReply> replyTo) {
        if (request instanceof MembershipRequest.AskLease lease) {
            replyTo.accept(confirmLease(lease.sender()));
        } else if (request instanceof MembershipRequest.Ping) {
            replyTo.accept(NodeReply.ok(0));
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

    /**
     * Tells other nodes which children really run here. Begins on the thread that receives the request and never waits for
     * the control thread, because a failover waits for the answer. A comparison continues on the thread for audits.
     */
    private void handle(AuditRequest request, Consumer<NodeReply> replyTo) {
        if (request instanceof AuditRequest.AskTakeover question) {
            replyTo.accept(assignments.takeover.answer(question));
        } else if (request instanceof AuditRequest.Compare compare) {
            queries.compare(compare, reply -> {
                checks.names(reply.incarnations().keySet(), 0);
                if (reply.incarnations().size() >= ChildDifferences.MOST) {
                    checks.all(); // there may be more, and their names stay taken only for a few sweeps
                }
                replyTo.accept(reply);
            });
        } else {
            throw new IllegalStateException("no handler for " + request.kind());
        }
    }

    /** Runs a step of a request, and answers RETRY if it fails. */
    static void attempt(NodeRequest request, Consumer<NodeReply> replyTo, Runnable action) {
        try {
            action.run();
        } catch (RuntimeException e) {
            LOG.error("request {} failed", request.kind(), e);
            replyTo.accept(NodeReply.RETRY);
        }
    }
}
