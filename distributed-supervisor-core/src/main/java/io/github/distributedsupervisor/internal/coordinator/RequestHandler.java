package io.github.distributedsupervisor.internal.coordinator;

import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.protocol.Envelope;
import io.github.distributedsupervisor.internal.protocol.NodeReply;
import io.github.distributedsupervisor.internal.protocol.NodeRequest;
import io.github.distributedsupervisor.internal.protocol.NodeRequest.AuditRequest;
import io.github.distributedsupervisor.internal.protocol.NodeRequest.ChildRequest;
import io.github.distributedsupervisor.internal.protocol.NodeRequest.MembershipRequest;
import io.github.distributedsupervisor.internal.protocol.NodeRequest.Query;
import io.github.distributedsupervisor.internal.protocol.Reply;
import io.github.distributedsupervisor.internal.transport.Receiver;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives the messages and requests of other nodes, and passes each request to the handler of its family. */
public record RequestHandler(
        ChildHost host,
        ChildRequestHandler children,
        MembershipRequestHandler membership,
        AuditRequestHandler audits,
        ChildQueries queries)
        implements Receiver {

    private static final Logger LOG = LoggerFactory.getLogger(RequestHandler.class);

    @Override
    public void deliver(Envelope envelope, Consumer<Reply> replyTo) {
        host.deliver(envelope, replyTo);
    }

    @Override
    public void control(NodeRequest request, Consumer<NodeReply> replyTo) {
        attempt(request, replyTo, () -> {
            if (request instanceof MembershipRequest about) {
                membership.handle(about, replyTo);
            } else if (request instanceof AuditRequest audit) {
                audits.handle(audit, replyTo);
            } else if (request instanceof Query query) {
                queries.handle(query, replyTo);
            } else {
                children.handle((ChildRequest) request, replyTo);
            }
        });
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
