package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.spi.ChildFactory;

/** What the children of a type are. */
public enum TypeKind {
    /** An entity or a supervised worker. */
    ORDINARY,
    /** Runs a scheduled method, a lifecycle bean or a broker's listener for the application. */
    JOB,
    /** Runs a durable listener. */
    LISTENER;

    /** A factory of the library that says what it creates. */
    public interface Factory extends ChildFactory {
        TypeKind kind();

        /** Whether each child plans its runs after it has started, as that of a scheduled method does. */
        default boolean plansRuns() {
            return false;
        }
    }

    /** Returns the kind of a type. The urgent factory of an application has the rules of a job. */
    public static TypeKind of(ChildFactory factory) {
        if (factory instanceof Factory own) {
            return own.kind();
        }
        return factory.isUrgent() ? JOB : ORDINARY;
    }

    /** Whether such a child can hold a state of the application. */
    public boolean canHaveState() {
        return this == ORDINARY;
    }
}
