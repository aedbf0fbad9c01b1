package io.github.distributedsupervisor.boot.once;

import java.io.Serial;

/** A run has not begun, and stays due. */
final class RunPutOffException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    RunPutOffException() {
        super("the run is put off, because the application is starting, pausing or closing", null, false, false);
    }
}
