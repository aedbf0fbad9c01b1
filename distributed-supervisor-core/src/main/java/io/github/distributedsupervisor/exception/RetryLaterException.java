package io.github.distributedsupervisor.exception;

import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.RequestKey;
import java.io.Serial;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by a child that cannot carry out a call now, for example because another system is down. The child keeps
 * running, and the caller gets this exception with the same text. Unlike another answer, it does not use up the call's
 * {@link RequestKey}, so a repetition runs the method again.
 *
 * <p>Throw it before the method changes anything. If a method of a {@link Durable} child has changed the state, a new
 * instance continues without that change. Only a reentrant child whose future fails later keeps it, because it may belong
 * to another call.
 *
 * <p>A reminder, a schedule or a durable message that throws it runs again, with growing delays.
 */
public final class RetryLaterException extends SupervisorException {

    @Serial
    private static final long serialVersionUID = 1L;

    private static final Duration LONGEST = Duration.ofDays(365);

    /** The delay that the child has asked for. */
    private final @Nullable Duration retryAfter;

    /**
     * Creates an exception with the text that the caller gets.
     *
     * @param message why the call cannot be carried out now
     */
    public RetryLaterException(String message) {
        super(message);
        this.retryAfter = null;
    }

    /**
     * Creates an exception with a cause, which stays on the child's node.
     *
     * @param message why the call cannot be carried out now
     * @param cause the cause
     */
    public RetryLaterException(String message, Throwable cause) {
        super(message, cause);
        this.retryAfter = null;
    }

    private RetryLaterException(Duration delay, String message) {
        super(message);
        this.retryAfter = delay.isNegative() ? Duration.ZERO : delay.compareTo(LONGEST) > 0 ? LONGEST : delay;
    }

    /**
     * Creates an exception that says when to try again. A durable message or a run waits for that long instead of its back-off, and
     * an HTTP client gets the delay as {@code Retry-After}.
     *
     * @param delay a negative one counts as zero, and the longest is a year
     * @param message why the call cannot be carried out now
     * @return the exception
     */
    public static RetryLaterException after(Duration delay, String message) {
        return new RetryLaterException(delay, message);
    }

    /**
     * Like {@link #after(Duration, String)}, with a cause, which stays on the child's node.
     *
     * @param delay a negative one counts as zero, and the longest is a year
     * @param message why the call cannot be carried out now
     * @param cause the cause
     * @return the exception
     */
    public static RetryLaterException after(Duration delay, String message, Throwable cause) {
        RetryLaterException later = after(delay, message);
        later.initCause(cause);
        return later;
    }

    /**
     * When to try again.
     *
     * @return empty unless the child has asked for a delay
     */
    public Optional<Duration> retryAfter() {
        return Optional.ofNullable(retryAfter);
    }
}
