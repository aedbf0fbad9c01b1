package io.github.distributedsupervisor.exception;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/**
 * A stream ended before its source did, or could not be opened. The elements that have arrived have no gaps.
 *
 * <p>A stream ends when its node has had no lease for 5 s or is silent for 20 s. It also ends when the subscriber's
 * node has been shutting down for 5 s, so that an endless response does not hold up the web server. The exception does
 * not wait for a subscriber that has taken no element for about 3 s. Streams end before {@code onStop} runs, so nothing
 * that the child emits there arrives.
 */
public final class StreamEndedException extends SupervisorException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final Reason reason;

    /** Why a stream has ended. Later versions may add reasons. */
    public enum Reason {
        /** The child moves to another node, is restarted by an operator or an update, or its node shuts down. */
        MOVED,
        /** The child has crashed. */
        CRASHED,
        /** The child has stopped itself or was put to sleep. */
        STOPPED,
        /** The child was terminated. */
        TERMINATED,
        /** The child's node may no longer run it. */
        LEASE_LOST,
        /** The child or its node does not answer. For a topic, a node was lost or out of reach. */
        UNREACHABLE,
        /** The state of a durable child could not be saved. For a topic, the commit of a publisher is unknown. */
        NOT_SAVED,
        /** The subscriber has not kept up with a shared source. */
        TOO_SLOW,
        /** A node has too many streams, or no memory left for them. */
        OVERLOADED,
        /** The subscriber's own node shuts down. */
        CLOSED,
        /** A message of a topic cannot be decoded, or is not of the subscriber's type. */
        UNREADABLE
    }

    /**
     * Creates an exception.
     *
     * @param reason why the stream has ended
     * @param message what happened and what to do
     * @param cause the cause, or null
     */
    public StreamEndedException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /**
     * Why the stream has ended.
     *
     * @return the reason
     */
    public Reason reason() {
        return reason;
    }

    /**
     * Whether a new subscription on this node can succeed, perhaps after a pause. It calls the method again.
     *
     * @return false when the child was terminated or this node shuts down
     */
    public boolean canResubscribe() {
        return reason != Reason.TERMINATED && reason != Reason.CLOSED;
    }

    /**
     * A filter for operators that retry.
     *
     * @param failure any failure of a stream
     * @return whether it is of this class and {@link #canResubscribe}
     */
    public static boolean isTemporary(Throwable failure) {
        return failure instanceof StreamEndedException ended && ended.canResubscribe();
    }
}
