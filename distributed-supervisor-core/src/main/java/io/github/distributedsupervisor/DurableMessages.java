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
 *
 * <h2>Sending</h2>
 *
 * <table>
 *   <caption>The message commits</caption>
 *   <tr><th>Sender <th>The message commits
 *   <tr><td>a bean or a job in a transaction <td>with that transaction, like an {@code INSERT} at the same place, also
 *       from a JPA callback
 *   <tr><td>a bean or a job without one, a listener that runs after one, or an aspect outside it <td>alone, before the
 *       method of the proxy returns
 *   <tr><td>an entity or another transactional child, through {@code messages()} <td>with its turn, also if the method
 *       has no {@code @Transactional}
 *   <tr><td>a durable child on another thread, such as in {@code thenRun} <td>never; it is refused. A transactional
 *       child can pass the future to {@code context.consume}, and send from the handler
 *   <tr><td>any other child, or {@code onStart} and {@code onStop} <td>never; it is refused, because the child's state
 *       could be lost afterwards
 * </table>
 *
 * <p>A send throws an exception that names the cause if the method has a result, the receiver is unknown or not
 * transactional, the arguments exceed {@code max-message-size} or cannot be copied whole, or the transaction is
 * read-only or belongs to another database. A send also fails in a bean's transaction if a child has called that bean
 * from a method without {@code @Transactional}. A node that lacks the receiver's class cannot make these checks, so an
 * invalid message is saved and later listed as failed.
 *
 * <p>On another thread, the library recognizes a child only by the supervisor from its context or its constructor. A
 * bean that sends there commits its message alone.
 *
 * <p>Two messages with the same {@code @RequestKey} take effect once while the receiver keeps the key. Calls and
 * messages share their keys. The second message is refused if it has other arguments, or if a call with its key has
 * ended with an exception. While the receiver has no room for another key, its messages wait.
 *
 * <p>A transaction that sends a message commits synchronously, even with {@code synchronous_commit = off}, so that no
 * mail leaves for an order that a crash could lose.
 *
 * <p>A message that was committed before another one was sent to the same receiver arrives first. Overlapping
 * transactions have no order. A failed send throws the exceptions of {@code JdbcTemplate}.
 *
 * <h2>Delivery</h2>
 *
 * <p>When a child ends, the messages that it has sent to itself are deleted, even those without a delay. So the
 * deadline of a paid order cannot cancel a new order with the same id. A failed message of another sender is refused
 * when its receiver ends, even after a {@code RetryLaterException} or on a node that lacks its method. The other
 * messages go to the next child with that name. So does a message whose last failure
 * was an unavailable receiver, or a conflict, a time limit or a lost connection of the database, unless it has used
 * more than three attempts. The timeout of an HTTP request or of a call to another child is the message's own failure.
 *
 * <p>If a node lacks the method of a message or cannot read its arguments, or the receiver is in quarantine, the
 * message is tried every few seconds. It uses up no attempt, and the later ones wait.
 *
 * <p>The trace of the sender continues in the receiver. Its context travels too, and is saved in
 * the row: the user, the MDC, the locale and your own values. Method security on the receiver therefore sees the user and the
 * authorities from the time of the send. A message that it
 * denies is refused.
 *
 * <p>A node alternates between the types of receivers, so give urgent messages their own type. Messages leave a quarter
 * of the {@code child-threads} to calls. If the pool has at least three connections, their transactions also leave one
 * connection to calls. SQL outside {@code @Transactional} is not counted, so keep the {@code concurrency} of such a
 * type below the size of the pool.
 *
 * <p>The first three conflicts of a transactional method are retried within a moment, and do not count as
 * attempts. Jitter shortens each delay by up to a quarter. A recurring failure is logged once, and then as a count each minute.
 *
 * <p>Up to 50 waiting messages share one commit if their methods have no transaction, take less than a millisecond, and change
 * only the state. A crash or a failed commit repeats these methods, and each then commits alone. So a message that kills its
 * node there is counted only from its second attempt on.
 *
 * <p>A message becomes a dead letter when its node has died or run out of memory during three attempts in a row. A node
 * runs the last of these attempts for one message at a time, so that it does not blame a harmless message.
 *
 * <p>If the classes of a method's parameters were renamed, a waiting message goes to the one method with its name that
 * can take the arguments. A message for a new method waits until its receiver has moved to a node with the method.
 *
 * <p>A call overtakes a message or reminder of its child that waits for a connection. After 100 such calls, that work
 * stays ahead for a second if it is next in the queue. A message can be delayed by up to 100 years. An event that
 * commits after 1,000 later messages can wait for one {@code sweep-interval}.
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
    <T> T toExisting(String type, String id, Class<T> api);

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
    <T> T to(Class<T> api, String id);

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
    <T> T toExisting(Class<T> api, String id);

    /**
     * Lets messages wait. They arrive up to a sweep late, and in no order with other messages. A failing message that was
     * sent earlier to the same receiver still holds them back.
     *
     * @param delay the time from the send on, at most 100 years. A negative one counts as zero
     * @return a sender with this delay
     */
    DurableMessages after(Duration delay);

    /**
     * Saves the messages and durable events that some code sends in the current transaction with a few statements, when that
     * code has ended. Until then they are in memory. Their order stays.
     *
     * <pre>{@code
     * supervisor.messages().inBulk(() -> orders.forEach(events::publishEvent));
     * }</pre>
     *
     * <p>If they cannot be saved, this method throws the exception, and the transaction rolls back. Without a transaction, or in
     * one that the code begins itself, each is saved as usual.
     *
     * <p>The code may use Spring's savepoints, such as {@code Propagation.NESTED}. Set a savepoint of JDBC or SQL outside this
     * method, and roll back to it outside too. As with a JDBC batch, the database sees the messages only at the end, so a
     * rollback inside takes none of them back, and a later one takes all.
     *
     * @param sends runs at once, on this thread
     * @since 0.7.0
     */
    void inBulk(Runnable sends);

    /**
     * Lets each message replace the waiting one with this name, whichever receiver and method that has. All messages of a tenant
     * share their names, so put an id into each. {@link DurableEvents} has the rules.
     *
     * @param name 1 to 1,000 characters, without half of a surrogate pair. Names are compared exactly
     * @return a sender with this name
     * @since 0.7.0
     */
    DurableMessages named(String name);

    /**
     * Removes the waiting message with this name, if there is one. This commits like a send.
     *
     * @param name what was given to {@link #named}
     * @since 0.7.0
     */
    void cancel(String name);
}
