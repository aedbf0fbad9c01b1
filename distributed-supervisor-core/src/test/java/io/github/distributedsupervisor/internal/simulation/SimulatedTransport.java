package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.presence.Tracker;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.Receiver;
import io.github.distributedsupervisor.internal.transport.Transport;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends requests between simulated nodes. */
final class SimulatedTransport implements Transport {

    /** Futures would wrap any other type in a new exception, which is slow. */
    static final RuntimeException NO_ANSWER = new CompletionException("no answer", null);

    private final SimulatedNode node;
    private final Simulation simulation;
    private @Nullable Receiver receiver;
    private Consumer<NodeRequest> watcher = request -> {};
    private int requests;

    SimulatedTransport(SimulatedNode node, Simulation simulation) {
        this.node = node;
        this.simulation = simulation;
    }

    /** How many requests this node has sent. */
    int requests() {
        return requests;
    }

    /** Shows the requests that this node sends from now on. */
    void watch(Consumer<NodeRequest> newWatcher) {
        watcher = newWatcher;
    }

    /** Handles a request to this node. */
    void asked(NodeRequest request, Consumer<NodeReply> replyTo) {
        if (receiver != null) {
            receiver.control(request, replyTo);
        } else {
            replyTo.accept(
                    !node.foreign() || simulation.uses(Mitigation.FOREIGN_MEMBERS) ? NodeReply.NONE : NodeReply.RETRY);
        }
    }

    @Override
    public CompletableFuture<NodeReply> control(String to, NodeRequest request) {
        requests++;
        watcher.accept(request);
        simulation.unrest.request(node, to, request);
        if (request.kind() == NodeRequest.Kind.LEASE) {
            simulation.faults.asksForLease(node);
        }
        CompletableFuture<NodeReply> answer = new CompletableFuture<>();
        if (node.storeCalls().blocking() && request instanceof NodeRequest.AuditRequest.AskTakeover) {
            SimulatedNode other = simulation.nodeOf(to);
            if (other != null && other.awake() && simulation.network.connects(node, other)) {
                other.transport().asked(request, answer::complete);
            }
            answer.completeExceptionally(NO_ANSWER);
        } else if (!node.over() && node.hazelcast().sees(to)) {
            simulation.network.ask(node, to, request, answer::complete, () -> answer.completeExceptionally(NO_ANSWER));
        } else {
            answer.completeExceptionally(NO_ANSWER);
        }
        return answer;
    }

    @Override
    public void attach(Receiver newReceiver) {
        receiver = newReceiver;
    }

    @Override
    public void detach() {
        receiver = null;
    }

    @Override
    public void deliver(String to, Envelope envelope, Consumer<Reply> replyTo) {
        if (!Tracker.isUpdate(envelope)) {
            throw new UnsupportedOperationException("messages come by themselves");
        }
        if (node.over() || !node.hazelcast().sees(to)) {
            replyTo.accept(Reply.Refused.NOT_HERE);
        } else {
            simulation.network.call(
                    node,
                    to,
                    (other, reply) -> other.transport().updated(envelope, reply),
                    replyTo,
                    () -> replyTo.accept(new Reply.Lost("no answer")));
        }
    }

    private void updated(Envelope update, Consumer<Reply> replyTo) {
        if (receiver == null) {
            replyTo.accept(Reply.Refused.NOT_HERE);
        } else {
            simulation.presence.trackerOf(node).receive(update, replyTo);
        }
    }
}
