package io.github.distributedsupervisor.boot.internal.setup;

import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.support.Settings;
import java.time.Duration;
import org.springframework.boot.convert.DurationStyle;

/** Reads the value of {@code cluster.outage-tolerance}. */
public final class OutageTolerance {

    private OutageTolerance() {}

    /** Returns the milliseconds, or {@link Group#FOREVER}. */
    public static long millis(String text) {
        if (text.strip().equalsIgnoreCase("forever")) {
            return Group.FOREVER;
        }
        Duration duration;
        try {
            duration = DurationStyle.detectAndParse(text.strip());
        } catch (IllegalArgumentException notADuration) {
            duration = Duration.ZERO; // Spring Boot shows only the innermost message
        }
        if (duration.isNegative() || duration.isZero() || duration.compareTo(Settings.LONGEST) > 0) {
            throw new IllegalArgumentException("outage-tolerance must be 'forever' or a positive time of at most 365d,"
                    + " such as 2m, but is '" + text + "'");
        }
        return duration.toMillis();
    }
}
