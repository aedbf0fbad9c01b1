package io.github.distributedsupervisor.exception;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** A member cannot use TLS, or the nodes that run do not accept it. It was not started, and its ports are closed. */
public final class MemberTlsException extends SupervisorException {

    @Serial
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a message and a cause.
     *
     * @param message what is wrong and what to do
     * @param cause the cause, or null
     */
    public MemberTlsException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
