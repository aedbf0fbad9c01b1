package io.github.distributedsupervisor.exception;

import io.github.distributedsupervisor.EntityName;
import java.io.Serial;

/** A reminder was not set, because its child has as many as its row may hold. The other reminders are unchanged. */
public final class TooManyRemindersException extends IllegalStateException {

    @Serial
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception for one child.
     *
     * @param child the child's name
     * @param reminders how many it has
     * @param limit how many are allowed
     */
    public TooManyRemindersException(String child, int reminders, int limit) {
        super("child '" + EntityName.readable(child) + "' already has " + reminders + " reminders, and may set at most "
                + limit
                + ", because each save writes them all. Send delayed messages instead, which have a row each:"
                + " messages().after(delay). Or keep the times in the state, and set one reminder for the earliest");
    }
}
