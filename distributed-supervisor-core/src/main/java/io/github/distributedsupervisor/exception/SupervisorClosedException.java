package io.github.distributedsupervisor.exception;

import io.github.distributedsupervisor.internal.support.LogText;
import java.io.Serial;

/** A message was not sent, because the supervisor of this node is closed. */
public final class SupervisorClosedException extends IllegalStateException {

    @Serial
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a message.
     *
     * @param message what happened and what to do
     */
    public SupervisorClosedException(String message) {
        super(LogText.withReadableNames(message));
    }
}
