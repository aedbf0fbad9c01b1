package io.github.distributedsupervisor;

import java.time.Duration;

/**
 * Sends messages that are saved in the database. Each takes effect once, in the order of its sender, and only if the
 * transaction that has sent it commits.
 *
 * <pre>{@code
 * @Transactional
 * void place(Order order) {
 *     orders.save(order);
 *     supervisor.messages().to("stock", order.article(), Stock.class).reserve(order.id());
 * }
 * }</pre>
 *
 * <p>The receiver must be {@linkplain Durable#transactional transactional}. The sender is a bean, a job or a transactional
 * child. Without a transaction, the message of a bean commits alone, and that of a child with its turn.
 */
public interface DurableMessages {

    /**
     * Returns a proxy whose {@code void} methods each send a message. They throw an exception for one that could never be
     * delivered.
     *
     * @param type the type of the receiver. One that starts on demand is created by the message
     * @param id the id of the receiver
     * @param api an interface of the receiver
     * @param <T> the interface
     * @return the proxy
     */
    <T> T to(String type, String id, Class<T> api);

    /**
     * Like {@link #to(String, String, Class)}, but the messages never create their receiver. One that finds no child when it is due
     * is dropped, and counted in the meter {@code messages.dropped}. A sleeping child exists.
     *
     * @param type the type of the receiver
     * @param id the id of the receiver
     * @param api an interface of the receiver
     * @param <T> the interface
     * @return the proxy
     */
    default <T> T toExisting(String type, String id, Class<T> api) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement toExisting");
    }

    /**
     * Like {@link #to(String, String, Class)}, for the one type of this node whose class has the interface.
     *
     * @param api an interface of the child
     * @param id the id of the child
     * @param <T> the interface
     * @return the proxy
     * @throws IllegalArgumentException if no type has the interface, or several have
     * @since 0.5.0
     */
    default <T> T to(Class<T> api, String id) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot find a type by its interface");
    }

    /**
     * Like {@link #toExisting(String, String, Class)}, for the one type of this node whose class has the interface.
     *
     * @param api an interface of the child
     * @param id the id of the child
     * @param <T> the interface
     * @return the proxy
     * @throws IllegalArgumentException if no type has the interface, or several have
     * @since 0.5.0
     */
    default <T> T toExisting(Class<T> api, String id) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot find a type by its interface");
    }

    /**
     * Lets messages wait. They arrive up to a sweep late, and in no order with other messages.
     *
     * @param delay the time from the send on; not negative
     * @return a sender with this delay
     */
    DurableMessages after(Duration delay);
}
