package io.github.distributedsupervisor.internal.calls.content;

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
 * @param headers what the observer on the sending node passes on, and the context of the sender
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

    /** The header for the milliseconds that a call has waited on its sender's node. Most calls have none. */
    public static final String WAITED = CallerContexts.HEADER + ".waited";

    /** The header for the cluster time at which the first message of a session was sent to a node with a short lease. */
    public static final String SENT = CallerContexts.HEADER + ".sent";

    /** Half of the least time after which a sender goes on without a silent node. */
    private static final long CLOCK_ERROR_MILLIS = 250;

    /** Whether it was meant for an earlier claim than one of this time, so that its sender may have gone on without it. */
    public boolean isOlderThan(long claimedAt) {
        String sent = sequence == 0 ? headers.get(SENT) : null;
        return sent != null && Long.parseLong(sent) < claimedAt - CLOCK_ERROR_MILLIS;
    }

    /** The whole timeout of a call. */
    public long timeoutMillis() {
        String waited = headers.isEmpty() ? null : headers.get(WAITED);
        return waited == null ? remainingMillis : remainingMillis + Long.parseLong(waited);
    }

    /** The same message with another form of its content. */
    public Envelope with(Payload other) {
        return new Envelope(name, kind, other, remainingMillis, callers, sender, session, sequence, headers);
    }

    /** The estimated number of bytes that this uses in memory. */
    public long size() {
        return sizeOf(payload, headers);
    }

    /** The estimated number of bytes that a message with its headers uses in memory. */
    public static long sizeOf(Payload payload, Map<String, String> headers) {
        long size = payload.size();
        if (!headers.isEmpty()) {
            for (String value : headers.values()) {
                size += value.length();
            }
        }
        return size;
    }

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
        INVOKE_CAST,
        /** A call of a method that returns a stream. The answer says that the stream is open. */
        SUBSCRIBE,
        /** Asks for elements, cancels, or carries a frame of topics. The node handles it, so it never enters a mailbox. */
        STREAM_SIGNAL,
        /** A method call that its sender may repeat.  */
        INVOKE_ONCE;

        /** Whether the sender gets the answer of the child. */
        public boolean isAnswered() {
            return this == CALL || this == INVOKE || this == INVOKE_ONCE || this == SUBSCRIBE;
        }
    }
}
