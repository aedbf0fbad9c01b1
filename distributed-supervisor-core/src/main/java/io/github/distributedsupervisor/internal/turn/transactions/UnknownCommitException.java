package io.github.distributedsupervisor.internal.turn.transactions;

import java.io.Serial;

/** A commit was sent, and the database has neither confirmed nor refused it. */
public final class UnknownCommitException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    public UnknownCommitException(String message, Throwable cause) {
        super(message, cause);
    }
}
