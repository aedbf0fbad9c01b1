package io.github.distributedsupervisor.exception;

import java.io.Serial;

/** The entity belongs to another tenant than that of the caller. Nothing was executed. */
public final class OtherTenantException extends SupervisorException {

    @Serial
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a message.
     *
     * @param message what happened and what to do
     */
    public OtherTenantException(String message) {
        super(message);
    }
}
