package io.github.distributedsupervisor.internal.coordinator;

import io.github.distributedsupervisor.internal.protocol.NodeReply;
import io.github.distributedsupervisor.internal.protocol.NodeRequest.AuditRequest;
import java.util.function.Consumer;

/**
 * Tells other nodes which children really run here. Begins on the thread that receives the request and never waits for
 * the control thread, because a failover waits for the answer. A comparison continues on the thread for audits.
 */
public record AuditRequestHandler(Assignments assignments, ChildQueries queries, Checks checks) {

    void handle(AuditRequest request, Consumer<NodeReply> replyTo) {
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
}
