package io.github.distributedsupervisor.exception;

import java.io.Serial;

/**
 * The entity belongs to another tenant than that of the caller, or the caller needs a tenant and has none. Nothing was executed.
 *
 * <p>A caller needs a tenant while its thread serves a web request or has a logged-in user, and so does a worker or shared
 * entity that it calls. Jobs, durable listeners, reminders and the actuator endpoint need none. So a webhook that cannot know
 * the tenant publishes an event, and a durable listener calls the entity. A request of WebFlux is known only with {@code
 * spring.reactor.context-propagation=auto}, which also brings its tenant to the thread.
 *
 * <p>Each value of the tenant's {@code ThreadLocalAccessor} is a tenant, even a default such as {@code public}. So the accessor
 * must return null on a thread that has none. Apply the default where the tenant is used, such as in Hibernate's resolver.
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
