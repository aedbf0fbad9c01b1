package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.ChildRef;

/** A reference that can be bound to a tenant, so that a child's callbacks reach it from threads that have none. */
public interface TenantRef {

    /** The same reference for this tenant alone, which is given as in a header. */
    ChildRef boundTo(String tenant);
}
