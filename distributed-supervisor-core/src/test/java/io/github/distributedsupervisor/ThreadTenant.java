package io.github.distributedsupervisor;

import io.github.distributedsupervisor.spi.ContextPropagator;
import org.jspecify.annotations.Nullable;

/** A tenant in a thread-local variable. */
final class ThreadTenant implements ContextPropagator {

    static final ThreadLocal<@Nullable String> TENANT = new ThreadLocal<>();

    @Override
    public String name() {
        return "tenant";
    }

    @Override
    public @Nullable Object capture() {
        return TENANT.get();
    }

    @Override
    public Runnable restore(@Nullable Object value) {
        String before = TENANT.get();
        TENANT.set((String) value);
        return () -> TENANT.set(before);
    }
}
