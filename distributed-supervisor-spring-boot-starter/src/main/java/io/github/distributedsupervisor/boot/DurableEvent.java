package io.github.distributedsupervisor.boot;

import io.github.distributedsupervisor.internal.transactions.CurrentEvent;

/**
 * Tells a {@link DurableEventListener} about the event that it is handling.
 *
 * @since 0.5.0
 */
public final class DurableEvent {

    private DurableEvent() {}

    /**
     * An id that is the same for each attempt, and differs for each event and listener. Give it to another system as an idempotency key.
     *
     * @return a UUID
     * @throws IllegalStateException on a thread that is not handling a durable event
     */
    public static String id() {
        String id = CurrentEvent.id();
        if (id == null) {
            throw new IllegalStateException("this thread is not handling an event for a @DurableEventListener");
        }
        return id;
    }
}
