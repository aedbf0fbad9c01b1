package io.github.distributedsupervisor.internal.bridge;

/** A context that knows which values a thread of a tenant can have. */
public interface TypedTenant {

    /** Throws an {@link IllegalArgumentException} for any other value. */
    void requireTenant(Object value);
}
