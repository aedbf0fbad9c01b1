package io.github.distributedsupervisor.exception;

import java.io.Serial;

/** A call should take effect once, but the child or the cluster cannot promise that. It was not executed. */
public final class OnceUnsupportedException extends SupervisorException {

    @Serial
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a message.
     *
     * @param message what happened and what to do
     */
    public OnceUnsupportedException(String message) {
        super(message);
    }
}
