package io.github.distributedsupervisor.boot.autoconfigure;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.distributedsupervisor.boot.internal.context.Credentials;
import io.github.distributedsupervisor.internal.bridge.CarriedContext;
import io.github.distributedsupervisor.spi.ContextPropagator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/** Carries the MDC of the log. The entries that name the child stay those of the child that handles the message. */
final class MdcPropagator implements ContextPropagator {

    static final String NAME = "mdc";

    private static final Set<String> OF_CHILD = Set.of("supervisor", "child", "incarnation");
    private static final int LONGEST_UNASKED = 1024;

    /** Of a larger MDC only the tenant travels, because the whole value would stay behind at 8 KB. */
    private static final int MOST_BYTES_UNASKED = 8_000;

    private final boolean named;

    /** @param named whether the application has asked for the MDC. If not, long entries and credentials stay behind */
    MdcPropagator(boolean named) {
        this.named = named;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public @Nullable Object capture() {
        Map<String, String> all = entries();
        if (all.isEmpty()) {
            return null;
        }
        Map<String, String> entries = new HashMap<>();
        all.forEach((key, text) -> {
            if (key != null && text != null && !OF_CHILD.contains(key) && (named || isHarmless(key, text))) {
                entries.put(key, text);
            }
        });
        if (!named && bytesOf(entries) > MOST_BYTES_UNASKED) {
            entries.keySet().removeIf(key -> !CarriedContext.mayNameTenant(key));
        }
        return entries.isEmpty() ? null : entries;
    }

    /** Estimates the encoded size, with some bytes for the type and the length of each text. */
    private static int bytesOf(Map<String, String> entries) {
        return entries.entrySet().stream()
                .mapToInt(entry -> 8
                        + entry.getKey().getBytes(UTF_8).length
                        + entry.getValue().getBytes(UTF_8).length)
                .sum();
    }

    private static boolean isHarmless(String key, String text) {
        return text.length() <= LONGEST_UNASKED && !Credentials.isNamedBy(key) && !Credentials.mayBeIn(text);
    }

    @Override
    public Runnable restore(@Nullable Object value) {
        Map<String, String> before = entries();
        if (value != null) {
            ((Map<?, ?>) value).forEach((key, text) -> MDC.put(String.valueOf(key), String.valueOf(text)));
        }
        return () -> MDC.setContextMap(before);
    }

    private static Map<String, String> entries() {
        return Objects.requireNonNullElse(MDC.getCopyOfContextMap(), Map.of());
    }
}
