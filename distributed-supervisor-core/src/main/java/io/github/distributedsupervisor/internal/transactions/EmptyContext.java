package io.github.distributedsupervisor.internal.transactions;

import io.github.distributedsupervisor.spi.ContextPropagator;
import org.jspecify.annotations.Nullable;

/** Prepares the thread of a child, but carries no value, and so takes no room in receipts. */
public interface EmptyContext extends ContextPropagator {

    @Override
    default @Nullable Object capture() {
        return null;
    }
}
