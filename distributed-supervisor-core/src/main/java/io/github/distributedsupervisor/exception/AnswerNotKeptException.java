package io.github.distributedsupervisor.exception;

import java.io.Serial;

/** A repeated call has taken effect earlier, but its answer was too large to be kept. Do not send it again. */
public final class AnswerNotKeptException extends SupervisorException {

    @Serial
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a message.
     *
     * @param message what happened and what to do
     */
    public AnswerNotKeptException(String message) {
        super(message);
    }
}
