package io.github.distributedsupervisor.boot.internal.threadlocals;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.bridge.TypedTenant;
import io.github.distributedsupervisor.spi.ContextPropagator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** Carries the tenant. What a thread has without setting one, such as "public", is no tenant, or each job would work for it. */
public final class WithoutDefault implements ContextPropagator, TypedTenant {

    private final ContextPropagator carrier;
    private final Supplier<Class<?>> valueType;
    private final SingletonSupplier<Set<Object>> defaults = SingletonSupplier.of(this::findDefaults);

    public WithoutDefault(ContextPropagator carrier, Supplier<Class<?>> valueType) {
        this.carrier = carrier;
        this.valueType = valueType;
    }

    /** What the accessor or the field declares; {@code Object} if that is not known. */
    public Class<?> valueType() {
        return valueType.get();
    }

    /** The values of a new thread, and of one whose tenant has been removed. Throws an exception if they differ by thread. */
    public Set<Object> defaults() {
        return defaults.obtain();
    }

    @Override
    public void requireTenant(Object value) {
        if (!valueType().isInstance(value)) {
            throw new IllegalArgumentException(
                    "the tenant must be a " + valueType().getName() + ", as on its threads, but is a "
                            + value.getClass().getName());
        }
        if (defaults().contains(value)) {
            throw new IllegalArgumentException("'tenant' is the value of a thread that has no tenant");
        }
    }

    private Set<Object> findDefaults() {
        Set<Object> first = ScratchThread.call(name(), this::valuesWithoutTenant);
        if (!first.equals(ScratchThread.call(name(), this::valuesWithoutTenant))) {
            throw new InvalidSupervisorSetupException(
                    "The tenant '" + name() + "' has another value on each new thread, so a thread without a tenant"
                            + " cannot be recognized.",
                    "Keep only the tenant's id in it, and let it be null until a tenant is set.");
        }
        return first;
    }

    private Set<Object> valuesWithoutTenant() {
        Set<Object> values = new HashSet<>();
        for (Runnable step : List.<Runnable>of(() -> {}, () -> carrier.restore(null))) {
            try {
                step.run();
                Optional.ofNullable(carrier.capture()).ifPresent(values::add);
            } catch (RuntimeException e) {
                // a holder that throws an exception has no default
            }
        }
        return values;
    }

    @Override
    public String name() {
        return carrier.name();
    }

    @Override
    public @Nullable Object capture() {
        Object value = carrier.capture();
        return value == null || defaults().contains(value) ? null : value;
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
