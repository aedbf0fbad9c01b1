package io.github.distributedsupervisor.exception;

import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.RequestKey;
import java.io.Serial;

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

    /**
     * Creates an exception with the text that the caller gets.
     *
     * @param message why the call cannot be carried out now
     */
    public RetryLaterException(String message) {
        super(message);
    }

    /**
     * Creates an exception with a cause, which stays on the child's node.
     *
     * @param message why the call cannot be carried out now
     * @param cause the cause
     */
    public RetryLaterException(String message, Throwable cause) {
        super(message, cause);
    }
}
