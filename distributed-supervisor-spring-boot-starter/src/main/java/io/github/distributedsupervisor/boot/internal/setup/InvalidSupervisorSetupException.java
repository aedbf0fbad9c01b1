package io.github.distributedsupervisor.boot.internal.setup;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/**
 * The application cannot start with its configuration. The message says what is wrong, and the action says how to
 * correct it.
 */
public final class InvalidSupervisorSetupException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final String action;

    public InvalidSupervisorSetupException(String description, String action) {
        this(description, action, null);
    }

    public InvalidSupervisorSetupException(String description, String action, @Nullable Throwable cause) {
        super(description, cause);
        this.action = action;
    }

    public String action() {
        return action;
    }
}
