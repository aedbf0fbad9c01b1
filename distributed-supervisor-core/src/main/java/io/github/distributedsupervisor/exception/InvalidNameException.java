package io.github.distributedsupervisor.exception;

import java.io.Serial;

/** The name of a child or the id of an entity is not valid. Nothing was executed. */
public final class InvalidNameException extends IllegalArgumentException {

    @Serial
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a message.
     *
     * @param message what happened and what to do
     */
    public InvalidNameException(String message) {
        super(message);
    }
}
