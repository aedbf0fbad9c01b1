package io.github.distributedsupervisor.internal.transactions;

import io.github.distributedsupervisor.operations.FailedMessage.Status;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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

    /** Conflicts are usual, and a delay lasts at least until the next sweep. */
    private static final int RETRIED_AT_ONCE = 3;

    /** The row has no column for failures that use up no attempt, so their number begins the text that operators see. */
    private static final Pattern IN_A_ROW = Pattern.compile("failure (\\d{1,9}) in a row: ");

    /** How often a message is tried, and the first and the longest delay. The delay doubles. */
    public record Retries(int attempts, long firstMillis, long longestMillis) {

        long delayAfter(int failures) {
            return failures < 1
                    ? 0
                    : (long) Math.min((double) longestMillis, firstMillis * Math.pow(2, failures - 1.0));
        }
    }

    public MessageFailure {
        cause = cause.substring(0, Math.min(cause.length(), LONGEST)).replace('\0', ' ');
    }

    /** Its method has crashed, or has asked for a repetition. */
    public static MessageFailure ofAttempt(StoredMessage message, String cause, Retries retries, long now) {
        int attempts = message.attempts() + 1;
        return new MessageFailure(
                attempts, attempts >= retries.attempts() ? NEVER : now + retries.delayAfter(attempts), cause);
    }

    /**
     * It has met a conflict or a time limit, or its commit has failed. That uses up no attempt, but the delay grows.
     *
     * @param leftNothing whether all that its method has done is certainly rolled back
     */
    public static MessageFailure ofSetback(
            StoredMessage message, String cause, boolean leftNothing, Retries retries, long now) {
        Matcher earlier = IN_A_ROW.matcher(
                message.failure() == null ? "" : message.failure().cause());
        int failures = earlier.lookingAt() ? Integer.parseInt(earlier.group(1)) + 1 : 1;
        long delay = retries.delayAfter(leftNothing ? failures - RETRIED_AT_ONCE : failures);
        return new MessageFailure(message.attempts(), now + delay, "failure " + failures + " in a row: " + cause);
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
