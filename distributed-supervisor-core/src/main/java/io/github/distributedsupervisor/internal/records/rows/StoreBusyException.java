package io.github.distributedsupervisor.internal.records.rows;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** A statement has changed nothing, because it waited too long for a lock or a connection. Its rows are not at fault. */
public final class StoreBusyException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    public StoreBusyException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
