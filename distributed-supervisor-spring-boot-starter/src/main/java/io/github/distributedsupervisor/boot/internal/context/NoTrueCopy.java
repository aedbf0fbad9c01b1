package io.github.distributedsupervisor.boot.internal.context;

import java.io.Serial;

/** Ends the copying of a user. Its message is stored with events, so it names classes and fields, and never a value. */
final class NoTrueCopy extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    /** The reason is a sentence that follows "because", and may be followed by a remedy. */
    NoTrueCopy(String reason) {
        super(reason, null, false, false);
    }

    /** The message of another exception could show a credential. */
    static String reasonOf(Throwable failure) {
        return failure instanceof NoTrueCopy
                ? String.valueOf(failure.getMessage())
                : "copying it has failed with a " + failure.getClass().getName() + ".";
    }
}
