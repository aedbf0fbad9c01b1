package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.spi.ChildFactory;
import io.github.distributedsupervisor.spi.ContextPropagator;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tells the starter what a builder knows about tenants after the customizers of the application. The builder has no public method
 * for that.
 *
 * @param contexts all that are propagated
 * @param classes the classes of the children, by their types
 */
public record Tenancy(List<CarriedContext> contexts, Map<String, Class<?>> classes) {

    private static volatile @Nullable Function<DistributedSupervisorBuilder, Tenancy> reader;

    /** Called when the class of the builder is initialized, and so before a builder exists. */
    public static void readWith(Function<DistributedSupervisorBuilder, Tenancy> ofBuilder) {
        reader = ofBuilder;
    }

    public static Tenancy of(DistributedSupervisorBuilder builder) {
        return Objects.requireNonNull(reader).apply(builder);
    }

    /** What a supervisor with these settings knows about tenants. */
    public static Tenancy describe(Collection<ContextPropagator> propagators, Map<String, ChildFactory> types) {
        Map<String, Class<?>> classes = new TreeMap<>();
        types.forEach((name, factory) -> factory.childClass().ifPresent(type -> classes.put(name, type)));
        return new Tenancy(propagators.stream().map(CarriedContext::of).toList(), classes);
    }

    /** The classes of the entities, by their types. */
    public Map<String, Class<?>> entities() {
        Map<String, Class<?>> entities = new TreeMap<>(classes);
        entities.values().removeIf(type -> entityOf(type) == null);
        return entities;
    }

    public static @Nullable SupervisedEntity entityOf(Class<?> type) {
        SupervisedEntity entity = type.getAnnotation(SupervisedEntity.class);
        return entity != null || type.getSuperclass() == null ? entity : entityOf(type.getSuperclass());
    }

    /** The types of the entities that are not shared by tenants. */
    public List<String> ownedTypes() {
        return entities().entrySet().stream()
                .filter(each ->
                        !Objects.requireNonNull(entityOf(each.getValue())).sharedByTenants())
                .map(Map.Entry::getKey)
                .toList();
    }
}
