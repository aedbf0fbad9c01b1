package io.github.distributedsupervisor.boot.internal.pool;

import io.github.distributedsupervisor.internal.support.LogText;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;

/** Tells the log and the health indicator what has lately been wrong with the application's pool. Any thread. */
public final class PoolProblem {

    private static final Logger LOGGER = LogText.logger(PoolProblem.class);
    static final Duration RECENT = Duration.ofSeconds(10);

    private final Map<String, Long> notedNanos = new TreeMap<>();

    synchronized void note(String problem) {
        if (!wasNoted(problem, RECENT)) {
            LOGGER.warn("{}, as after a failover of the database. They are being replaced.", problem);
        }
        notedNanos.put(problem, System.nanoTime());
    }

    synchronized boolean wasNoted(String problem, Duration within) {
        Long noted = notedNanos.get(problem);
        return noted != null && System.nanoTime() - noted < within.toNanos();
    }

    public synchronized Optional<String> current() {
        return notedNanos.keySet().stream()
                .filter(each -> wasNoted(each, RECENT))
                .findFirst();
    }
}
