package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tells the starter what a builder knows about tenants after the customizers of the application. The builder has no public method
 * for that.
 *
 * @param context the name of the context that carries the tenant; null if none does
 * @param derives whether a context is derived from the ids of children
 * @param ownedTypes the types of the entities that are not shared by tenants
 */
public record Tenancy(@Nullable String context, boolean derives, List<String> ownedTypes) {

    private static volatile @Nullable Function<DistributedSupervisorBuilder, Tenancy> reader;

    /** Called when the class of the builder is initialized, and so before a builder exists. */
    public static void readWith(Function<DistributedSupervisorBuilder, Tenancy> ofBuilder) {
        reader = ofBuilder;
    }

    public static Tenancy of(DistributedSupervisorBuilder builder) {
        return Objects.requireNonNull(reader).apply(builder);
    }
}
