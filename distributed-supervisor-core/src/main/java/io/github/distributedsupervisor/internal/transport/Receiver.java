package io.github.distributedsupervisor.internal.transport;

import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import java.util.function.Consumer;

/** Receives the messages and requests of other nodes. Called on Hazelcast threads, so it must not block. */
public interface Receiver {

    /** Receives a message for a child. Exactly one reply follows, on any thread. */
    void deliver(Envelope envelope, Consumer<Reply> replyTo);

    /** Receives a request. Exactly one reply follows, on any thread. */
    void control(NodeRequest request, Consumer<NodeReply> replyTo);

    /** Whether the cluster of this member is the side of a split that may run the children, while no other side may. */
    default boolean isOnActiveSide() {
        return false;
    }
}
