package io.github.distributedsupervisor.internal.transactions;

import io.github.distributedsupervisor.operations.FailedMessage.Status;

/**
 * What the row of a message says about its last attempt.
 *
 * @param retryAt in epoch millis; {@link #NEVER} for a dead letter, and {@link #REFUSED} for a message that is set aside
 */
public record MessageFailure(int attempts, long retryAt, String cause) {

    public static final long NEVER = Long.MAX_VALUE;
    public static final long REFUSED = -1;

    private static final int LONGEST = 1_000;

    /** Such a message waits for a deployment or an operator, which take longer anyway. */
    private static final long WAIT_MILLIS = 3_000;

    /** How often a message is tried, and the first and the longest delay. The delay doubles. */
    public record Retries(int attempts, long firstMillis, long longestMillis) {}

    public MessageFailure {
        cause = cause.substring(0, Math.min(cause.length(), LONGEST)).replace('\0', ' ');
    }

    /** Its method has crashed, or has asked for a repetition. */
    public static MessageFailure ofAttempt(StoredMessage message, String cause, Retries retries, long now) {
        int attempts = message.attempts() + 1;
        double delay = Math.min((double) retries.longestMillis(), retries.firstMillis() * Math.pow(2, attempts - 1.0));
        return new MessageFailure(attempts, attempts >= retries.attempts() ? NEVER : now + (long) delay, cause);
    }

    /** It could not be tried, which uses up no attempt. */
    public static MessageFailure untried(StoredMessage message, String cause, long now) {
        return new MessageFailure(message.attempts(), now + WAIT_MILLIS, cause);
    }

    public static MessageFailure refusal(StoredMessage message, String cause) {
        return new MessageFailure(message.attempts() + 1, REFUSED, cause);
    }

    public Status status() {
        return retryAt == REFUSED ? Status.REFUSED : retryAt == NEVER ? Status.DEAD_LETTER : Status.RETRYING;
    }
}
