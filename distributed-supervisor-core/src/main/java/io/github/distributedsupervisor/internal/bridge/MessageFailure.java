package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.operations.FailedMessage.Status;

/**
 * What the row of a message says about its last attempt.
 *
 * @param retryAt in epoch millis; {@link #NEVER} for a dead letter, and {@link #REFUSED} for a message that is set aside
 */
public record MessageFailure(int attempts, long retryAt, String cause) {

    public static final long NEVER = Long.MAX_VALUE;
    public static final long REFUSED = -1;

    static final int LONGEST = 1_000;

    public MessageFailure {
        cause = cause.substring(0, Math.min(cause.length(), LONGEST)).replace('\0', ' ');
    }

    public static MessageFailure refusal(StoredMessage message, String cause) {
        return new MessageFailure(message.attempts() + 1, REFUSED, cause);
    }

    /** For an event, which waits for its retry like a delayed message; 0 when it is due. */
    public long dueAt(long now) {
        return retryAt == REFUSED || retryAt > now ? retryAt : 0;
    }

    public Status status() {
        return retryAt == REFUSED ? Status.REFUSED : retryAt == NEVER ? Status.DEAD_LETTER : Status.RETRYING;
    }
}
