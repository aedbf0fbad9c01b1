package io.github.distributedsupervisor.exception;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/**
 * A request may or may not have been executed. Its node or its answer was lost, or the thread that waited for the
 * answer was interrupted. This library repeats such a call only if it takes effect {@linkplain
 * io.github.distributedsupervisor.Once once}, and only until its timeout.
 */
public final class OutcomeUnknownException extends SupervisorException {

    @Serial
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a message and a cause.
     *
     * @param message what happened and what to do
     * @param cause the cause, or null
     */
    public OutcomeUnknownException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
