package io.github.distributedsupervisor.exception;

import java.io.Serial;

/** {@code getOrStart} has found a child with other arguments than those of its spec. The child keeps running as it is. */
public final class DifferentArgumentsException extends SupervisorException {

    @Serial
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception that names the remedies. It shows no arguments, because they may contain secrets.
     *
     * @param child the name of the child
     */
    public DifferentArgumentsException(String child) {
        super("child '" + child
                + "' exists with other arguments than getOrStart asks for. To give it the new ones, call"
                + " update(spec), or declare the child with a ChildSpec bean. Do not pass values that differ each time,"
                + " such as the current time");
    }
}
