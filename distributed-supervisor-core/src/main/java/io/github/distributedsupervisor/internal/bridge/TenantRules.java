package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.spi.ContextPropagator;
import org.jspecify.annotations.Nullable;

/** What the tools of operators and tests need to know about the tenants of a supervisor. No method blocks. */
public interface TenantRules {

    /** Null in an application without tenants. */
    @Nullable
    ContextPropagator carrier();

    /** Whether each tenant has its own entities of this type. */
    boolean separates(String type);

    /** The text of the current thread's tenant; null for none, and for an operator. */
    @Nullable
    String currentText();
}
