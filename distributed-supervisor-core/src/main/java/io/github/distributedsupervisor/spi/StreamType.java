package io.github.distributedsupervisor.spi;

import java.util.concurrent.Flow;

/**
 * Supports a return type for streams, in addition to {@link Flow.Publisher}. Must be thread-safe.
 *
 * <p>The Spring Boot starter contains implementations for Reactor's {@code Flux} and Kotlin's {@code Flow}. To add a
 * type, register an implementation in {@code META-INF/services/io.github.distributedsupervisor.spi.StreamType} on all
 * nodes.
 *
 * <h2>Streams of a child</h2>
 *
 * <p>Kotlin's {@code Flow} needs {@code kotlinx-coroutines-reactor}. A method that returns a stream or is
 * {@code @Cancellable} cannot have {@code @Once} or {@code @RequestKey}. The timeout of a call applies only until the
 * stream is open. Elements are copied and limited in size like answers. An open stream delays neither a move nor a
 * stop.
 *
 * <p>A source that computes its elements on request, such as {@code Flux.generate}, runs on the child's thread between
 * messages, and may use the state. Give it a copy of a collection that messages change. If it blocks, move it to
 * another thread with {@code subscribeOn}, and keep it away from the state.
 *
 * <p>All that a method sets off on its own thread counts as pushed, and one method may push 100,000 elements into a
 * stream. So put {@code publishOn} before an operator that makes many elements of one, such as {@code concatMap}.
 *
 * <p>A source can lose elements before the library sees them. {@code Flux.concat(history, live)} subscribes to
 * {@code live} only after the history was read, and misses what happens until then. Use a replaying sink, or
 * {@code Flux.mergeSequential(history, live.onBackpressureBuffer(1000))}. A best-effort sink that another thread feeds
 * needs {@code onBackpressureBuffer}, too. Its overflow arrives as {@code TOO_SLOW}.
 *
 * <p>When memory is scarce, the streams with the largest buffers fail first.
 *
 * <p>While a child that is not reentrant waits for its own {@code Mono} or future, the handlers of {@code consume} and
 * the sources on its thread wait like messages. Only the handlers that the same method has registered continue, so they
 * can complete its answer.
 *
 * <h2>Rollbacks and cancellation</h2>
 *
 * <p>The elements of a {@code @Durable} child leave only when the state after them is saved. So nobody sees what a
 * crash rolls back. Put {@code @Unconfirmed} on a method whose elements should leave at once, such as a progress
 * report. The state is not captured while a child that is not reentrant waits for its own {@code Mono} or future, so
 * what it emits meanwhile leaves with that answer.
 *
 * <p>Cancelling a subscription cancels its source, and so does the loss of the subscriber's node.
 *
 * <p>A turn that emits an element and then rolls back ends the streams of its instance, and no subscriber gets that
 * element. Behind {@code publishOn} or a {@code SubmissionPublisher}, the library cannot see which turn has emitted.
 * While such a stream is open, each rollback of a transactional child therefore starts a new instance. Another durable
 * child must throw {@code RetryLaterException} before it emits. As after a crash, what {@code doOnCancel} changes is
 * not saved when a rollback ends a stream, so keep what belongs to open streams out of the state, or clear it in
 * {@code onStart}.
 *
 * <p>Callbacks such as {@code doOnCancel} run on the child's thread, and at a move before the state is captured. If
 * elements of the source come from another thread, so may these callbacks: then change the state through
 * {@code context.self()}.
 *
 * <h2>Context and tests</h2>
 *
 * <p>Method security is checked at each subscription, and not again while the stream is open. The propagated context
 * applies to the method, to elements that are made on request on the child's thread, and to the handlers of
 * {@code consume}, but not to callbacks of a cancellation. The user is also in the Reactor context of a returned
 * {@code Flux}.
 *
 * <p>The subscriber's observation lasts until the stream ends, and that of the child covers the method.
 *
 * <p>With a {@code ChildProbe}, elements arrive on the thread of the test, before {@code subscribe}, {@code request} or
 * the call that causes them returns. If the test or another thread feeds a source, call
 * {@code probe.advance(Duration.ZERO)} afterwards.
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
