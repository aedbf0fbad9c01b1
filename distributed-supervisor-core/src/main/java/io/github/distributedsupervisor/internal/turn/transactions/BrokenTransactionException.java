package io.github.distributedsupervisor.internal.turn.transactions;

import io.github.distributedsupervisor.internal.support.CurrentChild;
import java.io.Serial;

/** The application has ended the transaction of a turn by itself. A part of its SQL may have committed, so a retry is not safe. */
public final class BrokenTransactionException extends IllegalStateException {

    @Serial
    private static final long serialVersionUID = 1L;

    public BrokenTransactionException(String child) {
        this(
                child,
                "its code has committed or rolled back the connection in"
                        + " the middle of its transaction. Leave that to Spring: use the DSLContext bean instead of"
                        + " DSL.using(connection).transaction(...), and a savepoint or Propagation.NESTED to roll back a part");
    }

    public BrokenTransactionException(String child, String cause) {
        super(CurrentChild.describe(child) + " has saved nothing, because " + cause);
    }
}
