package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.spi.ContextPropagator;
import io.micrometer.context.ThreadLocalAccessor;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the accessors that reach Micrometer's registry after the supervisor was built, because their values would stay behind.
 * After the start it refuses only a sender that has such a value, since the registry also has the accessors of other applications
 * in the JVM. It carries nothing itself.
 */
final class LateAccessors implements ContextPropagator {

    private static final String REMEDY = "Define it as a bean, or register it before SpringApplication.run.";

    private final List<ContextPropagator> propagators;
    private final OwnAccessors own;

    /** The keys that are propagated or excepted. */
    private final Set<String> known = new CopyOnWriteArraySet<>();

    LateAccessors(Collection<ContextPropagator> propagators, Set<String> excepted, OwnAccessors own) {
        this.own = own;
        this.propagators = List.copyOf(propagators);
        propagators.forEach(each -> known.add(each.name()));
        known.addAll(excepted);
    }

    /** Called when all beans exist. */
    void check() {
        for (ContextPropagator each : propagators) {
            if (each instanceof AccessorPropagator accessor) {
                known.add(accessor.keyOfAccessor());
            }
        }
        for (ThreadLocalAccessor<?> local : AccessorPropagator.registered(own)) {
            String key = local.key().toString();
            if (!known.contains(key)) {
                throw new InvalidSupervisorSetupException(
                        problemOf(key),
                        REMEDY + " If its value is to stay with the caller, list its key in"
                                + " distributed-supervisor.propagate-except.");
            }
        }
    }

    private static String problemOf(String key) {
        return "The ThreadLocalAccessor '" + key + "' was added to Micrometer's ContextRegistry after the supervisor"
                + " was built, so its value cannot travel with calls, messages and events.";
    }

    @Override
    public String name() {
        return "late-accessors";
    }

    @Override
    public @Nullable Object capture() {
        for (ThreadLocalAccessor<?> local : AccessorPropagator.registered(own)) {
            String key = local.key().toString();
            if (!known.contains(key) && AccessorPropagator.valueOf(local) != null) {
                throw new InvalidMessageException(problemOf(key) + " " + REMEDY, null);
            }
        }
        return null;
    }

    @Override
    public Runnable restore(@Nullable Object value) {
        return () -> {};
    }
}
