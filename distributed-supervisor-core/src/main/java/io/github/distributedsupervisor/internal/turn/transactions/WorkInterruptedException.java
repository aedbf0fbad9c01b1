package io.github.distributedsupervisor.internal.turn.transactions;

import java.io.Serial;

/** The outcome of a method that the library has interrupted. It may have skipped work, however it has ended. */
public final class WorkInterruptedException extends InterruptedException {

    @Serial
    private static final long serialVersionUID = 1L;

    public WorkInterruptedException() {
        super("a stop has interrupted the method, so its work is not finished");
    }
}
