package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.support.LimitedWarnings;
import io.github.distributedsupervisor.internal.support.LogText;
import java.time.Duration;
import java.util.function.Consumer;

/** How the parts of a {@link ParallelReader} come back under its lock, or report that they have failed. Any thread. */
final class Changes {

    private final ListenerParts parts;
    private final Consumer<Runnable> underLock;
    private final LimitedWarnings warnings;

    Changes(ListenerParts parts, Consumer<Runnable> underLock, LimitedWarnings warnings) {
        this.parts = parts;
        this.underLock = underLock;
        this.warnings = warnings;
    }

    /** Makes a change under the lock, and begins what can begin then. */
    void now(Runnable change) {
        underLock.accept(change);
    }

    void after(long nanos, Runnable change) {
        parts.services().timer().after(Duration.ofNanos(nanos), () -> now(change), () -> {});
    }

    void warn(Throwable failure) {
        warnings.warn(parts.subject() + " cannot read or change its events: " + LogText.explain(failure));
    }
}
