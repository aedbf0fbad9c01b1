package io.github.distributedsupervisor.internal.calls.content;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A method whose calls take effect once.
 *
 * @param keyIndex the position of its request key among the parameters; negative without one
 * @param keepMillis how long a request key is remembered
 * @param needsKey whether a call without a key is refused
 * @param signatures those under which the interfaces declare it, as far as this node knows them
 */
public record OnceMethod(int keyIndex, long keepMillis, boolean needsKey, List<String> signatures) {

    public static final Duration SHORTEST = Duration.ofMinutes(10);

    /** The default. An event or message is retried for up to seven days without using an attempt, and for 34 hours with. */
    public static final Duration USUAL = Duration.ofDays(14);

    OnceMethod(int keyIndex, long keepMillis, boolean needsKey) {
        this(keyIndex, keepMillis, needsKey, List.of());
    }

    /**
     * These methods of an interface or of a child's class, by signature.
     *
     * @throws IllegalArgumentException when an annotation would have no effect where it is
     */
    public static Map<String, OnceMethod> allOf(Class<?> type) {
        return OnceAnnotations.of(type);
    }

    /** Whether a late retry lets the time begin again. With a time of its own, an application may count on its end. */
    public boolean isRenewed() {
        return keepMillis == USUAL.toMillis();
    }

    /** The request key in a message, which has the signature and then the arguments. */
    public @Nullable String keyIn(@Nullable Object[] call) {
        Object key = keyIndex < 0 || keyIndex + 1 >= call.length ? null : call[keyIndex + 1];
        return key == null ? null : key.toString();
    }
}
