package io.github.distributedsupervisor.internal.calls.content;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a message calls a method that the child does not have, or when the arguments do not fit. No method was
 * called.
 */
public final class UncallableException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    public UncallableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
