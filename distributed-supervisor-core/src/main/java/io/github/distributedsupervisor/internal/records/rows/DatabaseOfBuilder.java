package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Lets the starter and the test kit give a builder its database. The builder has no public method for that. */
public final class DatabaseOfBuilder {

    private static volatile @Nullable BiConsumer<DistributedSupervisorBuilder, ClusterDatabase> setter;

    private DatabaseOfBuilder() {}

    /** Called when the class of the builder is initialized, and so before a builder exists. */
    public static void setWith(BiConsumer<DistributedSupervisorBuilder, ClusterDatabase> ofBuilder) {
        setter = ofBuilder;
    }

    /** Puts the supervisor of this builder into the database set-up, and returns the builder. */
    public static DistributedSupervisorBuilder set(DistributedSupervisorBuilder builder, ClusterDatabase database) {
        Objects.requireNonNull(setter).accept(builder, database);
        return builder;
    }
}
