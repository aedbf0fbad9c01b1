package io.github.distributedsupervisor.internal.transactions;

import io.github.distributedsupervisor.spi.ContextPropagator;
import org.jspecify.annotations.Nullable;

/** Prepares the thread of a child, but carries no value, and so takes no room in receipts. */
public interface EmptyContext extends ContextPropagator {

    @Override
    default @Nullable Object capture() {
        return null;
    }

    /** Returns what removes a value that the child's own code has left on this thread. */
    default Runnable cleanUp() {
        return () -> {};
    }
}
