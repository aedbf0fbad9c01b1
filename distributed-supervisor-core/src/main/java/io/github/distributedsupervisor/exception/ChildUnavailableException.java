package io.github.distributedsupervisor.exception;

import java.io.Serial;

/**
 * The child could not be reached in time, for example because it is starting or moving, or it is in quarantine. Or
 * it was busy for so long that the call could no longer have finished within its timeout. On a node, a blocking call
 * from outside a child fails at once if its child is known to wait for longer than the call's timeout.
 *
 * <p>A message that fails with this exception was not executed, so it can be sent again. But a request to start, stop
 * or change a child may still be executed: look the child up before you repeat the request.
 */
public final class ChildUnavailableException extends SupervisorException {

    @Serial
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a message.
     *
     * @param message what happened and what to do
     */
    public ChildUnavailableException(String message) {
        super(message);
    }
}
