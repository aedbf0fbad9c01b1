package io.github.distributedsupervisor.internal.bridge;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How the durable messages of one type are delivered.
 *
 * @param concurrency how many receivers of a node handle messages at once
 * @param retryLaterLimit for how long a message may ask for retries that use up no attempt
 */
public record MessagePolicy(
        int concurrency, int maxAttempts, Duration initialDelay, Duration maxDelay, Duration retryLaterLimit) {

    private static final Duration YEAR = Duration.ofDays(366);

    /** With the usual delays, these attempts take more than a day. */
    public static final int ATTEMPTS_FOR_A_DAY = 400;

    public static final int CONCURRENCY = 32;
    public static final int INITIAL_DELAY_SECONDS = 1;
    public static final int MAX_DELAY_MINUTES = 5;
    public static final int RETRY_LATER_DAYS = 7;

    /** The defaults. The starter names their numbers in the annotations of its properties. */
    public static final MessagePolicy USUAL = new MessagePolicy(
            CONCURRENCY,
            ATTEMPTS_FOR_A_DAY,
            Duration.ofSeconds(INITIAL_DELAY_SECONDS),
            Duration.ofMinutes(MAX_DELAY_MINUTES),
            Duration.ofDays(RETRY_LATER_DAYS));

    /** What the properties of one type change. */
    public record Overrides(
            @Nullable Integer concurrency,
            @Nullable Integer maxAttempts,
            @Nullable Duration initialDelay,
            @Nullable Duration maxDelay,
            @Nullable Duration retryLaterLimit) {}

    public MessagePolicy {
        require(concurrency >= 1, "concurrency must be at least 1");
        require(maxAttempts >= 1, "max-attempts must be at least 1");
        require(!initialDelay.isNegative(), "initial-delay must not be negative");
        require(
                maxDelay.compareTo(initialDelay) >= 0 && maxDelay.compareTo(YEAR) < 0,
                "max-delay must be from initial-delay to one year");
        require(
                !retryLaterLimit.isNegative() && retryLaterLimit.compareTo(YEAR) < 0,
                "retry-later-limit must be from zero to one year");
    }

    private static void require(boolean holds, String rule) {
        if (!holds) {
            throw new IllegalArgumentException(rule);
        }
    }

    /** A delay that is not overridden makes way for one that is. */
    public MessagePolicy with(Overrides own) {
        Duration longest = Objects.requireNonNullElse(own.maxDelay(), maxDelay);
        Duration first =
                Objects.requireNonNullElse(own.initialDelay(), Collections.min(List.of(initialDelay, longest)));
        return new MessagePolicy(
                Objects.requireNonNullElse(own.concurrency(), concurrency),
                Objects.requireNonNullElse(own.maxAttempts(), maxAttempts),
                first,
                own.maxDelay() == null ? Collections.max(List.of(first, longest)) : longest,
                Objects.requireNonNullElse(own.retryLaterLimit(), retryLaterLimit));
    }
}
