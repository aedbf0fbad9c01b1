package io.github.distributedsupervisor.spi;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Carries an exception from a child to its caller when the class is not allowed in messages, or has fields that cannot
 * be sent. Register it on all nodes. Must be thread-safe.
 *
 * @param <E> the class of the exception. A subclass that cannot be sent itself arrives as this class
 */
public interface ExceptionForm<E extends Exception> {

    /**
     * The class of the exception.
     *
     * @return the class
     */
    Class<E> type();

    /**
     * Describes what the exception contains besides its message and its cause. Runs on the thread of the child.
     *
     * @param exception the exception of the child
     * @param sendable tells whether a value can be part of the description
     * @return a value that can be sent as a message; by default null
     */
    default @Nullable Object describe(E exception, Predicate<Object> sendable) {
        return null;
    }

    /**
     * Creates the exception for the caller.
     *
     * @param message the message of the child's exception
     * @param description a copy of what {@link #describe} has returned
     * @return a new exception
     */
    E recreate(@Nullable String message, @Nullable Object description);
}
