package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.spi.ContextPropagator;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A propagator with the rules that the starter has chosen for it. */
public record CarriedContext(ContextPropagator carrier, Travel travel, Role role) implements ContextPropagator {

    /** When a value travels with a message. */
    public enum Travel {
        /** A message is refused if its value cannot be sent or restored. */
        ALWAYS,
        /** The application has not asked for it, so a value that cannot be sent or is large stays behind. */
        IF_POSSIBLE,
        /**
         * The propagator compares what the others have restored with what the sender had. So it comes after them, and gets no value
         * if a child has other values than the sender on purpose.
         */
        AS_CHECK,
        /** The propagator only removes the values that children leave on their threads. */
        NEVER
    }

    /** What a value says about the caller. */
    public enum Role {
        NONE,
        /**
         * The value may be the tenant, but the application has not said so. It is treated as without this role, except that nothing
         * may be named while a thread has it.
         */
        UNDECIDED,
        /** The retry of a request key must have the same value. */
        CALLER,
        /** Like {@link #CALLER}, and it names the tenant. */
        TENANT
    }

    /** The rules for a propagator of the application. */
    public static CarriedContext of(ContextPropagator propagator) {
        return propagator instanceof CarriedContext carried
                ? carried
                : new CarriedContext(
                        propagator, Travel.ALWAYS, propagator.name().equals("tenant") ? Role.TENANT : Role.CALLER);
    }

    /** Whether an entry of the MDC may hold the tenant. A wrong guess only makes batches smaller, so it is generous. */
    public static boolean mayNameTenant(String key) {
        return key.toLowerCase(Locale.ROOT).contains("tenant");
    }

    /** Whether the retry of a request key must have the same value. An undecided context keeps the rule of its carrier. */
    public boolean identifiesCaller() {
        return role == Role.UNDECIDED
                ? carrier instanceof CarriedContext before && before.identifiesCaller()
                : role != Role.NONE;
    }

    @Override
    public String name() {
        return carrier.name();
    }

    @Override
    public @Nullable Object capture() {
        return travel == Travel.NEVER ? null : carrier.capture();
    }

    @Override
    public Runnable restore(@Nullable Object value) {
        return carrier.restore(value);
    }

    @Override
    public @Nullable Object identityOf(Object value) {
        return carrier.identityOf(value);
    }
}
