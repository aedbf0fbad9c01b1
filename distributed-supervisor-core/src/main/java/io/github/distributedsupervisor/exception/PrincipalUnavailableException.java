package io.github.distributedsupervisor.exception;

import java.io.Serial;

/**
 * A child or a durable listener has used a part of its caller's {@code Authentication} that has not travelled with the call,
 * message or event. The work has failed as after any other exception.
 *
 * <p>A child gets a copy of the user without passwords and tokens. If no true copy is possible, the user still has its name and
 * authorities, and {@code getPrincipal()} throws this exception. So does the use of a single claim or collection that has stayed
 * behind. The message gives the reason and the remedy.
 *
 * @since 0.8.0
 */
public final class PrincipalUnavailableException extends SupervisorException {

    @Serial
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a message.
     *
     * @param message what happened and what to do
     */
    public PrincipalUnavailableException(String message) {
        super(message);
    }
}
