package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.internal.bridge.TypeKind;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Gives jobs and lifecycle beans their own threads, so that they go on while other children take all shared ones. */
record UrgentChildren(ChildFactory factory, boolean plansRuns) implements TypeKind.Factory {

    @Override
    public Child create(List<@Nullable Object> arguments) throws Exception {
        return factory.create(arguments);
    }

    @Override
    public TypeKind kind() {
        return TypeKind.JOB;
    }

    @Override
    public boolean actsOnlyInRuns() {
        return plansRuns;
    }

    @Override
    public boolean isUrgent() {
        return true;
    }
}
