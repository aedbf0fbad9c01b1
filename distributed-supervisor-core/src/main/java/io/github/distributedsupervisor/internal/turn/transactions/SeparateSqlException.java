package io.github.distributedsupervisor.internal.turn.transactions;

import java.io.Serial;

/** An entity has tried to write SQL that would not commit with its turn. Nothing was written. */
public final class SeparateSqlException extends IllegalStateException {

    @Serial
    private static final long serialVersionUID = 1L;

    public SeparateSqlException(String message) {
        super(message);
    }
}
