package io.github.distributedsupervisor.boot.internal.jdbc.pool;

import io.github.distributedsupervisor.internal.support.LogText;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;

/** Tells the log and the health indicator what has lately been wrong with the application's pool. Any thread. */
public final class PoolProblem {

    private static final Logger LOGGER = LogText.logger(PoolProblem.class);
    static final Duration RECENT = Duration.ofSeconds(10);

    enum Kind {
        READ_ONLY("Connections of the application's pool are read-only", "They are being replaced"),
        EXHAUSTED(
                "All connections of the application's pool stay borrowed",
                "If this lasts, restart the application, and set socketTimeout in the URL of the database");

        private final String text;
        private final String advice;

        Kind(String text, String advice) {
            this.text = text;
            this.advice = advice;
        }
    }

    private final Map<Kind, Long> notedNanos = new EnumMap<>(Kind.class);

    synchronized void note(Kind problem) {
        if (!wasNoted(problem, RECENT)) {
            LOGGER.warn("{}, as after a failover of the database. {}.", problem.text, problem.advice);
        }
        notedNanos.put(problem, System.nanoTime());
    }

    synchronized boolean wasNoted(Kind problem, Duration within) {
        Long noted = notedNanos.get(problem);
        return noted != null && System.nanoTime() - noted < within.toNanos();
    }

    public synchronized Optional<String> current() {
        return notedNanos.keySet().stream()
                .filter(each -> wasNoted(each, RECENT))
                .map(each -> each.text)
                .findFirst();
    }
}
