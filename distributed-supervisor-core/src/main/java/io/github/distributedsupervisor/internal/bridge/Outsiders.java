package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.spi.ContextPropagator;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Marks the messages of an outsider, which is a web request or a user without a tenant. They reach no entity that has an
 * owner. A child passes the mark on, but an event does not carry it. An application without tenants never uses this.
 *
 * @param hasCaller tells whether the current thread works for a request or a user
 */
public record Outsiders(BooleanSupplier hasCaller) implements ContextPropagator {

    public static final String NAME = ".outsider";

    /** Whether the thread works for an outsider. Null unless it runs a child, or acts for an operator. */
    private static final ThreadLocal<@Nullable Boolean> KNOWN = new ThreadLocal<>();

    /** Runs the request of an operator, who needs no tenant. */
    public static <T> T asOperator(Supplier<T> request) {
        Runnable leave = enter(false);
        try {
            return request.get();
        } finally {
            leave.run();
        }
    }

    private static Runnable enter(boolean outsider) {
        Boolean before = KNOWN.get();
        KNOWN.set(outsider);
        return () -> KNOWN.set(before);
    }

    @Override
    public String name() {
        return NAME;
    }

    /** Called only on a thread without a tenant. */
    @Override
    public @Nullable Object capture() {
        Boolean known = KNOWN.get();
        return (known == null ? hasCaller.getAsBoolean() : known) ? "" : null;
    }

    @Override
    public Runnable restore(@Nullable Object value) {
        return enter(value != null);
    }
}
