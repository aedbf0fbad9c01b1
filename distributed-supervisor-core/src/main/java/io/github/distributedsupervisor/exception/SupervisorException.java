package io.github.distributedsupervisor.exception;

import io.github.distributedsupervisor.internal.support.LogText;
import java.io.Serial;
import org.jspecify.annotations.Nullable;

/**
 * The superclass of the exceptions that this library throws at run time. The message names the child and the node, and
 * says what to do.
 */
public class SupervisorException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a message.
     *
     * @param message what happened and what to do
     */
    public SupervisorException(String message) {
        super(readable(message));
    }

    /**
     * Creates an exception with a message and a cause.
     *
     * @param message what happened and what to do
     * @param cause the cause, or null
     */
    public SupervisorException(String message, @Nullable Throwable cause) {
        super(readable(message), cause);
    }

    /** Shows each quoted id as it was written. An application may pass on the missing message of another exception. */
    private static @Nullable String readable(@Nullable String message) {
        return message == null ? null : LogText.withReadableNames(message);
    }
}
