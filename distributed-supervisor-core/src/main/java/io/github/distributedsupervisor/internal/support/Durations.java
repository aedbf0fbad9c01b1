package io.github.distributedsupervisor.internal.support;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and checks the durations in annotations. It follows Spring Boot's {@code DurationStyle}, which the core cannot call. */
public final class Durations {

    private static final Pattern SIMPLE = Pattern.compile("([+-]?\\d{1,12})(m|(?i:ns|us|ms|s|h|d))");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[^:}]*:([^}]*)}");
    private static final Duration LATEST_EXPIRY = Duration.ofDays(36_525);

    private Durations() {}

    /** Reads a text such as {@code 30d} or {@code PT2M}. A placeholder stands for its default, and a blank text for none. */
    public static Optional<Duration> parse(String what, String text) {
        String value = PLACEHOLDER.matcher(text).replaceAll("$1").strip();
        Matcher simple = SIMPLE.matcher(value);
        if (simple.matches()) {
            return Optional.of(Duration.of(Long.parseLong(simple.group(1)), unitOf(simple.group(2))));
        }
        if (value.matches("[+-]?\\d+M")) {
            throw new IllegalArgumentException(
                    what + " is '" + text + "', which is ambiguous; write m for minutes, or give months in days");
        }
        try {
            return value.isEmpty() ? Optional.empty() : Optional.of(Duration.parse(value));
        } catch (DateTimeParseException e) {
            String advice = value.contains("${")
                    ? "no properties are available here, so give the placeholder a default"
                    : "write a number and one of the units ms, s, m, h and d";
            throw new IllegalArgumentException(what + " is '" + text + "'; " + advice, e);
        }
    }

    private static ChronoUnit unitOf(String suffix) {
        return switch (suffix.toLowerCase(Locale.ROOT)) {
            case "ns" -> ChronoUnit.NANOS;
            case "us" -> ChronoUnit.MICROS;
            case "ms" -> ChronoUnit.MILLIS;
            case "s" -> ChronoUnit.SECONDS;
            case "m" -> ChronoUnit.MINUTES;
            case "h" -> ChronoUnit.HOURS;
            default -> ChronoUnit.DAYS;
        };
    }

    public static Duration checkExpiry(Duration idle) {
        if (idle.compareTo(Duration.ofMillis(1)) < 0 || idle.compareTo(LATEST_EXPIRY) > 0) {
            throw new IllegalArgumentException("expireAfter must be from a millisecond to 100 years, but is " + idle);
        }
        return idle;
    }
}
