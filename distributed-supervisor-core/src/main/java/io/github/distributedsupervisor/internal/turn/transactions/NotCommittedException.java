package io.github.distributedsupervisor.internal.turn.transactions;

import java.io.Serial;

/** A transactional child cannot start or commit now, through no fault of its own. Nothing was saved. */
public final class NotCommittedException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    public NotCommittedException(String message) {
        super(message);
    }

    public NotCommittedException(String message, Throwable cause) {
        super(message, cause);
    }
}
