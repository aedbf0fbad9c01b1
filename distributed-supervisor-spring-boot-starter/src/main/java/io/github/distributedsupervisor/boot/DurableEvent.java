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
            throw new IllegalStateException(
                    "DurableEvent.id() works only on the thread on which the supervisor delivers an event to a @DurableEventListener."
                            + " Read the id there, and pass it on to other threads. In a test, add @AutoConfigureTestSupervisor and publish the event,"
                            + " or use Mockito's mockStatic(DurableEvent.class)");
        }
        return id;
    }
}
