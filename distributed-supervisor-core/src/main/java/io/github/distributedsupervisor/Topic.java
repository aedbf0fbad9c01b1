package io.github.distributedsupervisor;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.exception.StreamEndedException;
import io.github.distributedsupervisor.exception.SupervisorClosedException;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Brings each message to all subscribers of a name, on all nodes. Nothing is stored. Thread-safe, and cheap to create.
 *
 * <pre>{@code
 * Topic<Limit> limits = supervisor.topic("limits/site-3", Limit.class);
 * limits.subscribe(this::apply, this::reload);
 * limits.publish(new Limit(16));
 * }</pre>
 *
 * <p><b>Delivery.</b> A subscriber gets each message at most once, and the messages of one thread or child in their
 * order. It gets every message that is published after its subscription has begun, or is told that it may have missed
 * some. That happens in these cases:
 *
 * <ul>
 *   <li>A node is lost or cannot be reached, and again when it comes back. A node that shuts down in order loses nothing.
 *   <li>The subscriber takes nothing for 60 s while messages wait, or is furthest behind when the memory is full.
 *   <li>The messages of the topic are published faster than another node takes them, or those of a child
 *       are still under way a second after it has stopped, so that its successor could overtake them.
 *   <li>A message cannot be decoded, or is not of the subscriber's type.
 *   <li>It is unknown whether the transaction of a publisher has committed.
 * </ul>
 *
 * <p><b>Tenants.</b> Each tenant has its own topic of a name. It is that of the thread which publishes or subscribes, so a
 * bean can keep one object for all tenants. A subscriber runs with the user and the tenant that it had when it
 * subscribed. Those of the publisher do not travel.
 *
 * @param <T> the type of the messages
 * @since 0.8.0
 */
public interface Topic<T> {

    /**
     * The name of this topic.
     *
     * @return the name, without a tenant
     */
    String name();

    /**
     * Sends a message to the current subscribers, without waiting. It is copied like the argument of a call.
     *
     * <p>Inside a transaction, it leaves after the commit. In the turn of an entity or another {@link Durable} child,
     * it leaves when that turn is saved. After a rollback, nobody gets it.
     *
     * @param message the message
     * @throws InvalidMessageException when the message cannot be encoded, or is too large
     * @throws OtherTenantException when the application has tenants, and this thread has none
     * @throws NodeUnavailableException when this node is a standby, which cannot reach the active nodes
     * @throws SupervisorClosedException when the supervisor is closed
     */
    void publish(T message);

    /**
     * Like {@link #subscribe(Consumer, Runnable)}, but only logs a warning when messages may have been missed.
     *
     * @param onMessage gets each message
     * @return ends the subscription
     */
    Subscription subscribe(Consumer<? super T> onMessage);

    /**
     * Subscribes with callbacks, which run one at a time on threads of this library, and may block. An exception is
     * logged, and the subscription goes on. A child uses {@link ChildContext#subscribe} instead.
     *
     * <p>This method waits until all nodes know of the subscription, at most two seconds. So a state that you load
     * afterwards is followed by all later messages.
     *
     * @param onMessage gets each message
     * @param onMissed runs when messages may have been missed. Later messages follow it, so it can load the state again
     * @return ends the subscription
     * @throws OtherTenantException when the application has tenants, and this thread has none
     * @throws SupervisorClosedException when the supervisor is closed
     */
    Subscription subscribe(Consumer<? super T> onMessage, Runnable onMissed);

    /**
     * Returns the messages as an endless stream. The starter's {@code TopicFlux} makes a {@code Flux} of it, and {@code
     * ServerSentEvents} a response.
     *
     * <p>Subscribing does not wait. A subscription has begun when {@code onSubscribe} is called. It fails with a {@link
     * StreamEndedException} when it may have missed messages, or when this node has been shutting down for 5 s.
     *
     * @return a publisher for any number of subscribers. A subscribing thread without a tenant gets that of the
     *     current one
     */
    Flow.Publisher<T> stream();

    /**
     * Like {@link #stream()}, but each subscriber first gets the current state. That is loaded after the subscription has
     * begun, so no change falls in between. The next messages may repeat changes that the state has already.
     *
     * @param current may block, and runs with the user and tenant of the subscriber. It returns null for no state
     * @return a publisher for any number of subscribers
     */
    Flow.Publisher<T> stream(Supplier<? extends @Nullable T> current);

    /**
     * Returns the topic of this name that all tenants share, and that threads without a tenant can use. It is separate from
     * each tenant's own topic. In an application without tenants, both are the same.
     *
     * @return the shared topic
     */
    Topic<T> sharedByTenants();

    /** The subscription of a callback. It lasts until it is closed, or its supervisor is. */
    interface Subscription extends AutoCloseable {

        /** Ends the subscription, without waiting for a callback that is running. Idempotent. */
        @Override
        void close();
    }
}
