package io.github.distributedsupervisor.boot.autoconfigure;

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

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public @Nullable Object capture() {
        Map<String, String> entries = entries();
        entries.keySet().removeAll(OF_CHILD);
        entries.values().removeIf(Objects::isNull);
        return entries.isEmpty() ? null : entries;
    }

    @Override
    public Runnable restore(@Nullable Object value) {
        Map<String, String> before = entries();
        if (value != null) {
            ((Map<?, ?>) value).forEach((key, text) -> MDC.put(String.valueOf(key), String.valueOf(text)));
        }
        return () -> MDC.setContextMap(before);
    }

    @Override
    public @Nullable Object identityOf(Object value) {
        return null;
    }

    private static Map<String, String> entries() {
        Map<String, String> entries = MDC.getCopyOfContextMap();
        return entries == null ? new HashMap<>() : new HashMap<>(entries);
    }
}
