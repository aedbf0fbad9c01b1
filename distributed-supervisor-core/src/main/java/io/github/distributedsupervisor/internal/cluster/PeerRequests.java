package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.internal.support.Threads;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.Transport;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Sends requests to other nodes. */
public record PeerRequests(Transport transport, Threads threads) {

    /** Sends a request and returns the answer. The future fails when the answer takes too long. */
    public CompletableFuture<NodeReply> answer(String node, NodeRequest request, long mostMillis) {
        CompletableFuture<NodeReply> answer = transport.control(node, request);
        threads.timer()
                .unlessDone(
                        answer,
                        mostMillis,
                        () -> answer.completeExceptionally(new TimeoutException("no answer of node " + node)));
        return answer;
    }

    /**
     * Sends a request.
     *
     * @param replyTo gets the answer on the control thread; {@link NodeReply#RETRY} when the node cannot be reached
     */
    public void ask(String node, NodeRequest request, Consumer<NodeReply> replyTo) {
        transport
                .control(node, request)
                .whenCompleteAsync(
                        (reply, failure) -> replyTo.accept(reply == null ? NodeReply.RETRY : reply), threads.control());
    }
}
