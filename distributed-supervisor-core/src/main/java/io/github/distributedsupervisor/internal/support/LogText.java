package io.github.distributedsupervisor.internal.support;

import io.github.distributedsupervisor.EntityName;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Escapes text from outside for the log: line breaks, control characters and invisible characters. Without this, an
 * attacker who can make a child fail with a certain message could forge lines of the log.
 */
public final class LogText {

    /** Causes can form a circle. */
    private static final int MOST_EXPLAINED = 20;

    private static final Pattern QUOTED_NAME = Pattern.compile("(?<=')[\\w.:@~()-]{1,200}+(?=')");

    private LogText() {}

    /** The logger for a class of the library. It escapes each line with its arguments, and the messages of its exception. */
    public static Logger logger(Class<?> type) {
        return new EscapingLogger(LoggerFactory.getLogger(type));
    }

    /** Returns the escaped text, in which the quoted names of entities are {@linkplain EntityName#readable readable}. */
    public static String of(@Nullable String text) {
        if (text == null || isClean(text)) {
            return String.valueOf(text);
        }
        StringBuilder escaped = new StringBuilder(text.length() + 16);
        withReadableNames(text).codePoints().forEach(each -> {
            if (each == '\n') {
                escaped.append("\\n");
            } else if (isHarmless(each)) {
                escaped.appendCodePoint(each);
            } else {
                escaped.append("\\u{").append(Integer.toHexString(each)).append('}');
            }
        });
        return escaped.toString();
    }

    private static boolean isClean(String text) {
        return text.codePoints().allMatch(LogText::isHarmless)
                && withReadableNames(text).equals(text);
    }

    /** Makes only the quoted names {@linkplain EntityName#readable readable}, as for the message of an exception. */
    public static String withReadableNames(String text) {
        return text.indexOf('~') < 0
                ? text
                : QUOTED_NAME
                        .matcher(text)
                        .replaceAll(name -> Matcher.quoteReplacement(EntityName.readable(name.group())));
    }

    private static boolean isHarmless(int codePoint) {
        return switch (Character.getType(codePoint)) {
            // some format characters change the direction of the text
            case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }

    /**
     * Returns the throwable if all its messages are safe. Otherwise returns a copy with escaped messages and the same
     * stack trace.
     */
    public static Throwable of(Throwable thrown) {
        return isClean(thrown, identitySet()) ? thrown : Escaped.of(thrown, identitySet());
    }

    private static boolean isClean(@Nullable Throwable thrown, Set<Throwable> seen) {
        if (thrown == null || !seen.add(thrown)) {
            return true;
        }
        String message = thrown.getMessage();
        if (message != null && !isClean(message) || !isClean(thrown.getCause(), seen)) {
            return false;
        }
        for (Throwable each : thrown.getSuppressed()) {
            if (!isClean(each, seen)) {
                return false;
            }
        }
        return true;
    }

    private static Set<Throwable> identitySet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }

    /** The copy of a throwable for the log. */
    private static final class Escaped extends Throwable {

        private Escaped(String text, @Nullable Throwable cause) {
            super(text, cause);
        }

        static Escaped of(Throwable thrown, Set<Throwable> seen) {
            seen.add(thrown);
            Throwable cause = thrown.getCause();
            String message = thrown.getMessage();
            String type = thrown.getClass().getName();
            Escaped escaped = new Escaped(
                    message == null ? type : type + ": " + LogText.of(message),
                    cause == null || seen.contains(cause) ? null : of(cause, seen));
            escaped.setStackTrace(thrown.getStackTrace());
            for (Throwable each : thrown.getSuppressed()) {
                if (!seen.contains(each)) {
                    escaped.addSuppressed(of(each, seen));
                }
            }
            return escaped;
        }

        @Override
        public String toString() {
            return String.valueOf(getMessage());
        }
    }

    /** The escaped text of a failure with its first cause, which the exceptions of frameworks often leave out. */
    public static String explain(Throwable failure) {
        Throwable first = failure;
        for (int depth = 0; first.getCause() != null && depth < MOST_EXPLAINED; depth++) {
            first = first.getCause();
        }
        String text = of(failure.toString());
        String telling =
                Objects.requireNonNullElse(first.getMessage(), first.getClass().getName());
        return failure.getCause() == null || of(failure.getMessage()).contains(of(telling))
                ? text
                : text + ": " + of(first.toString());
    }
}
