package io.github.distributedsupervisor.internal.support;

import java.time.Duration;
import org.slf4j.Logger;

/** Logs a limited number of warnings of one kind in each period, and then says how many more there were. Any thread. */
public final class LimitedWarnings {

    private final Logger log;
    private final Time time;
    private final int most;
    private final long periodMillis;
    private long beganMillis;
    private long count;
    private String last = "";

    public LimitedWarnings(Logger log, Time time, int most, Duration period) {
        this.log = log;
        this.time = time;
        this.most = most;
        this.periodMillis = period.toMillis();
    }

    public synchronized void warn(String text) {
        summarize();
        if (count == 0) {
            beganMillis = time.millis();
        }
        last = LogText.of(text);
        if (++count <= most) {
            log.warn("{}", last);
        } else {
            log.debug("{}", last);
        }
    }

    /** Logs the number of warnings that were left out, if their period is over. */
    public synchronized void summarize() {
        if (time.millis() - beganMillis >= periodMillis) {
            summarizeNow();
        }
    }

    public synchronized void summarizeNow() {
        if (count > most) {
            log.warn("{} more warnings like this one are shown only at the level DEBUG: {}", count - most, last);
        }
        count = 0;
    }
}
