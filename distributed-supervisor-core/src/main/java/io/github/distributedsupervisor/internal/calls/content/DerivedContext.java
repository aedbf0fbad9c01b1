package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.spi.ContextPropagator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** A context whose value follows from the type and the id of a child, wherever the function gives one. */
public record DerivedContext(ContextPropagator carrier, BiFunction<String, String, @Nullable Object> function)
        implements ContextPropagator {

    /** The propagators, each with the function that has its name. */
    public static List<ContextPropagator> combine(
            Map<String, ContextPropagator> propagators,
            Map<String, BiFunction<String, String, @Nullable Object>> functions) {
        Map<String, ContextPropagator> all = new LinkedHashMap<>(propagators);
        functions.forEach((name, function) -> {
            ContextPropagator carrier = propagators.get(name);
            if (carrier == null) {
                throw new IllegalArgumentException(
                        "the context '" + name + "' cannot be derived, because only " + all.keySet()
                                + " are propagated. For the tenant, use the value of tenant-key. Otherwise define its ThreadLocalAccessor as a bean, add it to distributed-supervisor.propagate, or call propagate on the builder");
            }
            all.put(name, new DerivedContext(carrier, function));
        });
        return List.copyOf(all.values());
    }

    @Nullable
    Object valueOf(String type, String child) {
        try {
            return function.apply(type, EntityName.idOf(child));
        } catch (RuntimeException e) {
            throw new SupervisorException(
                    "the context '" + name() + "' cannot be derived for child '" + child + "': " + e, e);
        }
    }

    @Override
    public String name() {
        return carrier.name();
    }

    @Override
    public @Nullable Object capture() {
        return carrier.capture();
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
