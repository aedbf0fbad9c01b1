package io.github.distributedsupervisor.exception;

import java.io.Serial;

/**
 * The caller needs a tenant and has none, or has named a child of another tenant. Nothing was executed.
 *
 * <p>In an application with tenants, each has its own entities, and its own names of events and messages. So a job, a webhook, or a
 * thread that continues a request must set the tenant before it uses one. A request of WebFlux brings its tenant to the thread only
 * with {@code spring.reactor.context-propagation=auto}.
 */
public final class OtherTenantException extends SupervisorException {

    @Serial
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a message.
     *
     * @param message what happened and what to do
     */
    public OtherTenantException(String message) {
        super(message);
    }
}
