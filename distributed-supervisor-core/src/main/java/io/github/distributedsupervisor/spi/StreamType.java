package io.github.distributedsupervisor.spi;

import java.util.concurrent.Flow;

/**
 * Supports a return type for streams, in addition to {@link Flow.Publisher}. Must be thread-safe.
 *
 * <p>The Spring Boot starter contains implementations for Reactor's {@code Flux} and Kotlin's {@code Flow}. To add a
 * type, register an implementation in {@code META-INF/services/io.github.distributedsupervisor.spi.StreamType} on all
 * nodes.
 */
public interface StreamType {

    /**
     * Whether this implementation supports a return type.
     *
     * @param returnType what a method in the interface of a child returns
     * @return false for every other type
     */
    boolean supports(Class<?> returnType);

    /**
     * Creates the object that the caller of a method gets. Runs on the thread of the caller.
     *
     * @param stream calls the child at each subscription
     * @return an object of the supported type
     */
    Object of(Flow.Publisher<Object> stream);

    /**
     * Converts the object that the method of the child has returned. Runs on the thread of the child.
     *
     * @param source an object of the supported type
     * @return a publisher of its elements
     */
    Flow.Publisher<?> toPublisher(Object source);
}
