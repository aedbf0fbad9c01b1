package io.github.distributedsupervisor;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A reference to a child by its name. It stays valid when the child restarts or moves, and can be created before the
 * child is started. Two references are equal when they name the same child of the same supervisor. Thread-safe.
 */
public interface ChildRef {

    /**
     * The name of the child.
     *
     * @return the name
     */
    String name();

    /**
     * Returns a reference to the same child whose calls have another default timeout.
     *
     * @param timeout positive
     * @return a changed copy, equal to this reference
     */
    ChildRef timeout(Duration timeout);

    /**
     * Returns a reference whose messages never create a child, even if its type starts on demand. They still wake a
     * sleeping one. Without a child, a call fails with a {@link
     * io.github.distributedsupervisor.exception.ChildNotFoundException}, and leaves nothing behind.
     *
     * @return a changed copy, equal to this reference
     */
    ChildRef existing();

    /**
     * Lets callers use the child through an interface that its class implements. Each method call is sent to the child
     * as a message:
     *
     * <ul>
     *   <li>A method waits for the answer, even if it is {@code void}. The timeout is that of this reference.
     *   <li>A method that returns a {@link CompletableFuture} or {@link java.util.concurrent.CompletionStage} does not
     *       wait. The future completes like that of {@link #callAsync}.
     *   <li>With the Spring Boot starter and Reactor, a method may return a {@code Mono}. Each subscription sends one
     *       message; without a subscription the child is not called.
     *   <li>A {@code void} method with {@link Cast} does not wait and gets no answer.
     *   <li>A default method is sent like the others: the child's version of it is executed, not the caller's.
     *   <li>{@code equals}, {@code hashCode} and {@code toString} use this reference and send no message.
     * </ul>
     *
     * <p>The methods throw the same exceptions as {@link DistributedSupervisor#call(String, Object, Duration)}. In
     * addition, when a method declares the class of the exception that the child threw, the caller gets a new exception
     * of that class. The class needs a constructor that takes a message, a message and a cause, or nothing.
     *
     * @param type an interface
     * @param <T> the interface
     * @return a thread-safe proxy that can be kept and reused
     * @throws IllegalArgumentException when the type is not an interface, or a method with {@link Cast} returns a value
     */
    <T> T as(Class<T> type);

    /**
     * Like {@link DistributedSupervisor#call(String, Object)}.
     *
     * @param message the message
     * @param <R> the type of the answer
     * @return the answer
     */
    <R extends @Nullable Object> R call(Object message);

    /**
     * Like {@link DistributedSupervisor#call(String, Object, Duration)}.
     *
     * @param message the message
     * @param timeout how long to wait
     * @param <R> the type of the answer
     * @return the answer
     */
    <R extends @Nullable Object> R call(Object message, Duration timeout);

    /**
     * Like {@link DistributedSupervisor#callAsync(String, Object)}.
     *
     * @param message the message
     * @param <R> the type of the answer
     * @return completes with the answer
     */
    <R extends @Nullable Object> CompletableFuture<R> callAsync(Object message);

    /**
     * Like {@link DistributedSupervisor#cast(String, Object)}.
     *
     * @param message the message
     */
    void cast(Object message);

    /**
     * Like {@link DistributedSupervisor#send(String, Object)}.
     *
     * @param message the message
     * @return whether there is a child of that name
     */
    boolean send(Object message);
}
