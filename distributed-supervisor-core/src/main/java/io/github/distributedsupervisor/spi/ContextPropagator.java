package io.github.distributedsupervisor.spi;

import io.github.distributedsupervisor.RequestKey;
import org.jspecify.annotations.Nullable;

/**
 * Carries a value of the sender's thread, such as the user or the tenant, to the thread of the child that handles the
 * message. Register it on all nodes; a node without it ignores the value. Must be thread-safe.
 */
public interface ContextPropagator {

    /**
     * The name by which the nodes recognize the value.
     *
     * @return the same name on all nodes
     */
    String name();

    /**
     * Reads the value on the thread of the sender. If this throws an exception, the message is not sent.
     *
     * @return a value that can be sent as a message; null when the thread has none
     */
    @Nullable
    Object capture();

    /**
     * Sets the value on the thread of the child, before a message is handled. If this throws an exception, the message
     * is refused.
     *
     * @param value a copy of the captured value; null when the sender had none
     * @return removes the value again; runs on the same thread when the child's method has returned
     */
    Runnable restore(@Nullable Object value);

    /**
     * Tells who a caller is. A call with a {@link RequestKey} gets the answer of an earlier
     * one only if this is equal for both. Leave out what may differ in a repetition, such as roles or the id of a request.
     *
     * @param value a copy of the captured value
     * @return the value itself by default; null if it says nothing about the caller
     */
    default @Nullable Object identityOf(Object value) {
        return value;
    }
}
