package io.github.distributedsupervisor.operations;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Selects the events of one key of a durable listener, for {@link MessageOperations}.
 *
 * <pre>{@code
 * messages.repeatAll(EventKey.of("webhook", endpoint));
 * }</pre>
 *
 * @param listener the name of the listener
 * @param value what the listener's {@code key} returns for these events, or the text of that, such as {@code [acme, 7]} for a list. A
 *     text selects each key that has it
 * @param tenant the tenant that has published the events, or its text; null for that of the calling thread. A thread without a tenant
 *     then selects the events that have none
 * @since 0.8.0
 */
public record EventKey(
        String listener, Object value, @Nullable Object tenant) {

    /** Refuses null for the listener and the value. */
    public EventKey {
        Objects.requireNonNull(listener, "listener");
        Objects.requireNonNull(value, "value");
    }

    /**
     * Selects a key of the calling thread's tenant, or of an application without tenants.
     *
     * @param listener the name of the listener
     * @param value the key
     * @return the selection
     */
    public static EventKey of(String listener, Object value) {
        return new EventKey(listener, value, null);
    }

    /**
     * Selects the same key of a tenant. A thread with another tenant finds nothing under it.
     *
     * @param owner the tenant, or its text
     * @return the selection
     */
    public EventKey ofTenant(Object owner) {
        return new EventKey(listener, value, Objects.requireNonNull(owner, "owner"));
    }
}
