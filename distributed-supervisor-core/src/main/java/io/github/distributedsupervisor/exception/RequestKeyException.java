package io.github.distributedsupervisor.exception;

import java.io.Serial;

/** The request key of a call is missing, or was used for a different call. This call was not executed. */
public final class RequestKeyException extends SupervisorException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final boolean reused;

    /**
     * Creates an exception with a message.
     *
     * @param message what happened and what to do
     * @param reused false when the key is missing
     */
    public RequestKeyException(String message, boolean reused) {
        super(message);
        this.reused = reused;
    }

    /**
     * Whether the key was used with another method or other arguments, or by another user.
     *
     * @return false when the key is null or blank
     */
    public boolean reused() {
        return reused;
    }
}
