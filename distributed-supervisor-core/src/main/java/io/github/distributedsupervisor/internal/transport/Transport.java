package io.github.distributedsupervisor.internal.transport;

import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Sends messages and requests to other nodes. It never repeats them. */
public interface Transport {

    /**
     * Sends a message to the node of a child. Messages for one child stay in order as long as none is refused.
     *
     * @param replyTo called once, on any thread. It gets {@link Reply.Refused} when the message was certainly not
     *     executed, and {@link Reply.Lost} when this is not known
     */
    void deliver(String node, Envelope envelope, Consumer<Reply> replyTo);

    /**
     * Sends a request. The future fails when the node is lost or does not run the supervisor. It fails with an {@link
     * OutcomeUnknownException} when the nodes have different versions and cannot read each other's data; do not repeat
     * the request then.
     */
    CompletableFuture<NodeReply> control(String node, NodeRequest request);

    /** Starts to receive messages and requests. */
    void attach(Receiver receiver);

    /** Stops receiving. */
    void detach();
}
