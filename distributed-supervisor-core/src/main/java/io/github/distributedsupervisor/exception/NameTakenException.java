package io.github.distributedsupervisor.exception;

import java.io.Serial;

/**
 * A registration was refused because its name belongs to a child, or a child because its name is registered.
 *
 * @since 0.8.0
 */
public final class NameTakenException extends SupervisorException {

    @Serial
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a message.
     *
     * @param message what happened and what to do
     */
    public NameTakenException(String message) {
        super(message);
    }
}
