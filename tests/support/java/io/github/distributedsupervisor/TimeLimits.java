package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;

/**
 * Durations depend on the machine and its load. They are always printed, but fail a test only with {@code
 * -Dtime-limits=true}.
 */
public final class TimeLimits {

    private static final boolean ENFORCED = Boolean.getBoolean("time-limits");

    private TimeLimits() {}

    public static void check(String what, Duration took, Duration limit) {
        System.out.println("DURATION " + what + ": " + took.toMillis() + " ms, limit " + limit.toMillis() + " ms");
        if (ENFORCED) {
            assertThat(took).as(what).isLessThanOrEqualTo(limit);
        }
    }
}
