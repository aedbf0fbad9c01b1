package io.github.distributedsupervisor.internal.child;

import java.util.List;
import java.util.Map;

/**
 * A message with its metadata.
 *
 * @param name the child
 * @param kind how it is handled
 * @param payload the message
 * @param remainingMillis how long the caller waits for the answer at most, counted from when the message was sent
 * @param callers the children that wait for the answer, directly or through others
 * @param sender the node it comes from
 * @param session increases when the sender starts a new sequence, after a message was refused
 * @param sequence the number of the message in its session, from 0; a mailbox accepts messages only in this order
 * @param headers passed from the observer on the sending node to the observer on the receiving node
 */
public record Envelope(
        String name,
        Kind kind,
        Payload payload,
        long remainingMillis,
        List<String> callers,
        String sender,
        long session,
        long sequence,
        Map<String, String> headers) {

    /** How a message is handled. Sent by ordinal: add new values only at the end. */
    public enum Kind {
        /** {@code onCall}; the sender gets the answer. */
        CALL,
        /** {@code onCast}. */
        CAST,
        /** {@code onMessage}. */
        SEND,
        /**
         * A method call; the sender gets the answer. The message is an array: the signature of the method, then its
         * arguments.
         */
        INVOKE,
        /** A method call without an answer. */
        INVOKE_CAST;

        /** Whether the sender gets the answer of the child. */
        boolean isAnswered() {
            return this == CALL || this == INVOKE;
        }
    }
}
