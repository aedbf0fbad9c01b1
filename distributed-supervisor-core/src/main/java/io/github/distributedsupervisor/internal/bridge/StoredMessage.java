package io.github.distributedsupervisor.internal.bridge;

import org.jspecify.annotations.Nullable;

/**
 * The row of a durable message. Times are in epoch millis.
 *
 * @param dueSince when it was sent, or when its delay ends
 * @param failure null unless its last attempt has failed
 */
@SuppressWarnings("ArrayRecordComponent") // rows are not compared
public record StoredMessage(
        long id,
        String receiver,
        long dueSince,
        byte[] content,
        @Nullable MessageFailure failure) {

    public int attempts() {
        return failure == null ? 0 : failure.attempts();
    }

    /** Whether its last attempt has failed in a way that was worth a delay. */
    public boolean isDelayedRetry() {
        return failure != null && failure.retryAt() > 1;
    }

    /** Whether it must wait, and with it the later messages of its receiver. */
    public boolean holdsBack(long now) {
        return failure != null && failure.retryAt() > now;
    }
}
