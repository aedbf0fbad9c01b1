package io.github.distributedsupervisor.internal.support;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Supports a return type for answers that come later, in addition to {@link CompletableFuture}. Methods in the
 * interface of a child can then return it. Must be thread-safe.
 *
 * <p>The Spring Boot starter contains an implementation for the {@code Mono} of Reactor. It is found by {@link java.util.ServiceLoader}.
 */
public interface LaterAnswer {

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
     * @param call sends the message to the child; may be called never, once or several times
     * @return an object of the supported type
     */
    Object of(Supplier<CompletableFuture<@Nullable Object>> call);

    /**
     * Converts the object that the method of the child has returned. Runs on the thread of the child.
     *
     * @param answer an object of the supported type
     * @return completes with the answer
     */
    CompletionStage<?> toStage(Object answer);
}
