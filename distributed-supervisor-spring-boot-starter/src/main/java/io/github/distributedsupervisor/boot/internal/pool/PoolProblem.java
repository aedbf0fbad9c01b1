package io.github.distributedsupervisor.boot.internal.pool;

import io.github.distributedsupervisor.internal.support.LogText;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Tells the log and the health indicator what has lately been wrong with the application's pool. Any thread. */
public final class PoolProblem {

    private static final Logger LOGGER = LogText.logger(PoolProblem.class);
    private static final Duration SHOWN = Duration.ofSeconds(10);

    private @Nullable String last;
    private long notedNanos;

    synchronized void note(String problem) {
        if (!current().equals(Optional.of(problem))) {
            LOGGER.warn("{}, as after a failover of the database. They are being replaced.", problem);
        }
        last = problem;
        notedNanos = System.nanoTime();
    }

    public synchronized Optional<String> current() {
        return System.nanoTime() - notedNanos < SHOWN.toNanos() ? Optional.ofNullable(last) : Optional.empty();
    }
}
