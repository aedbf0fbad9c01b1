package io.github.distributedsupervisor.boot;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AliasFor;

/**
 * Marks a method of a bean that gets an event after the transaction of its publisher has committed, even if the process dies in between.
 *
 * <pre>{@code
 * @DurableEventListener(value = "confirmation-mail", concurrency = 8, rate = "50/s")
 * void send(OrderPlaced event) {
 *     provider.send(event.address(), DurableEvent.id());
 * }
 * }</pre>
 *
 * <p>The method returns {@code void}, and its one parameter selects the events as for an {@link EventListener}. With {@code @Transactional},
 * its SQL takes effect exactly once. Without it, the method runs at least once and holds no connection. Events are retried like
 * {@linkplain io.github.distributedsupervisor.DurableMessages durable messages}.
 *
 * <p>One node chooses the next events of a listener, which keeps the order and the limits exact. It shares them with the
 * other nodes that have the bean, unless the method takes less than about 5 ms.
 *
 * <h2>Keys</h2>
 *
 * <p>Only the events of one {@link #key} have an order. An event follows those that its transaction has published before,
 * and those that were committed by then. It begins when they are deleted, so after a crash only the last event of a key
 * can run again. A method that ignores the interruption on a paused or cut-off node can still overlap with later events,
 * unless it is {@code @Transactional}.
 *
 * <p>A waiting event keeps the key with which it was published. One that was published without a key is handled without
 * an order, and so are all events while a version without the key runs the listener. During a renaming, the old nodes do
 * not wait for the events of the new name.
 *
 * <h2>Transactions and connections</h2>
 *
 * <p>The propagations {@code REQUIRES_NEW} and {@code NESTED} count as a transaction. {@code NOT_SUPPORTED},
 * {@code SUPPORTS}, {@code NEVER} and {@code readOnly} count as none.
 *
 * <p>The transactions of listeners take turns with those of entities and jobs. With a pool of ten connections, listeners
 * get five, and a sixth for a listener that has none. So their backlogs leave connections to messages, calls and your
 * requests. A listener without a transaction has two bounds instead, if it has the default concurrency:
 *
 * <ul>
 *   <li><b>The transactions of the services that it calls</b> count as its own. A service waits for up to a minute,
 *       which counts towards the {@code timeout}.
 *   <li><b>The attempts of all such listeners</b> on a node are at most half as many as the connections, plus one for a
 *       listener that has none. An attempt stops counting after 50 to 250 ms if the pool has room, so that other
 *       listeners go on beside a slow provider.
 * </ul>
 *
 * <p>SQL without a transaction has only the second bound, so use a transactional service for slow SQL that follows the
 * call of a provider.
 *
 * <p>To lift these two bounds for a listener, set its {@code concurrency} in the annotation or as a property.
 * Keep the sum of those values below the size of the pool if the methods use the database.
 *
 * <p><b>A method that waits inside a transaction keeps its connection.</b> With ten connections, six such methods of
 * several listeners make the transactions of other listeners wait. So call a slow provider outside the transaction.
 *
 * <p>The database ends a listener's transaction that has been idle for five minutes, or shortly after the
 * {@code timeout}. {@code @Transactional(timeout = …)} replaces that limit. Until then, a paused or lost node keeps the
 * locks of the transaction, and the retry waits for them. So set a {@code timeout} if a listener changes rows that
 * requests need.
 *
 * <h2>Deployments</h2>
 *
 * <ul>
 *   <li>When a node joins, a listener moves only at a moment when none of its methods runs. It goes on working until
 *       then, and delays new events by at most two seconds to find such a moment.
 *   <li>A node that stops begins no further event, and gives its running methods three quarters of
 *       {@code drain-timeout}. Then it interrupts them. <b>An interrupted event rolls back and runs again</b>, even if
 *       the method catches the interruption and returns.
 * </ul>
 *
 * <p>The events of a renamed listener move when the last node with the old name has left. Until then, each name has its
 * own limits. Retries alternate with new events, and take half of the concurrency, rounded up.
 *
 * <p>A process that has the method but no bean of its class, for example because of {@code @Profile}, saves its events if
 * a node of the cluster has had such a bean within thirty days. The {@link #condition} is evaluated in that process.
 *
 * <h2>What is refused</h2>
 *
 * <p>The application does not start if two listeners have the same name, or if a listener has {@code @Async}, returns a
 * value or is a method of a child. The start also fails for an event that extends {@code ApplicationEvent}, or declares
 * a JPA entity, a stream or a class whose package is not allowed. Publish a record with ids and values instead.
 * {@code publishEvent} refuses any other event that would arrive incomplete, and each event while the supervisor is
 * disabled or Spring still creates beans, as in a {@code @PostConstruct} method.
 *
 * <p>A test slice without {@code @AutoConfigureTestSupervisor} runs the method as an ordinary {@code @EventListener},
 * in which {@code DurableEvent.id()} throws an exception.
 *
 * @since 0.5.0
 */
@Documented
@EventListener
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface DurableEventListener {

    /**
     * The name under which its events are saved. If you change it, put the old one into {@link io.github.distributedsupervisor.FormerName}.
     *
     * @return some of the characters {@code A-Z a-z 0-9 . _ @ -}. No other listener and no type of children may have this name
     */
    String value();

    /**
     * Gives the events with equal keys an order, and lets the keys take turns. It is evaluated on the thread of the
     * publisher, which gets an {@link io.github.distributedsupervisor.exception.InvalidMessageException} if the result or one of its
     * parts is null, or if its text has more than 1,000 characters or half of a surrogate pair.
     *
     * <p>A list such as {@code {#event.tenant, #event.endpoint}}, a map or a record with the generated {@code toString()} is compared part
     * by part. Any other value is compared by its {@code toString()}, so it needs one, and a set must be sorted. An event with a
     * {@linkplain io.github.distributedsupervisor.DurableEvents#named name} is compared only by the text of its whole key.
     *
     * @return an expression such as {@code #event.endpoint}, in which {@code #event} is the parameter; by default events
     *     have no key
     * @since 0.7.0
     */
    String key() default "";

    /**
     * How many events of one {@link #key} it handles at once in the whole cluster. With more than one, they have no order,
     * and a failed event holds back no other. One key always leaves a place of the {@link #concurrency} to the others.
     *
     * @return from 1 to 1,000
     * @since 0.7.0
     */
    int concurrencyPerKey() default 1;

    /**
     * Lets a method whose parameter is a {@code List} get up to so many events in one call, and in one transaction. A
     * call has the events that are waiting, so none waits for others. After a failed call, each of its events is tried in
     * a list of its own, and only that counts as an attempt.
     *
     * <p>After a {@code RetryLaterException}, the events wait and come back together. If they are put off again, one of them is
     * tried alone at once. If that succeeds, the others return in batches of a quarter of the size. So an event that always causes
     * this exception is soon alone, but delays its closest neighbours a few times. {@link DurableEvent#attempt} is the lowest
     * number of the batch.
     *
     * <p>The publishers of a batch have the same tenant, user and locale, so that the method runs in their context. It has
     * the entries that their MDCs share. Events share no batch if they differ in an entry whose key contains {@code tenant}. An
     * event of more than 16 KB comes alone.
     *
     * <p>The {@link #concurrency}, {@link #rate} and {@link #timeout} count calls, and all calls together have at most 4,000
     * events. The {@link #condition} and the {@link #key} see one event, and a list has only one event of an ordered key.
     * The method may change its list, for example sort it. {@link DurableEvent#ids} returns the ids in the original order.
     *
     * @return from 1 to 1,000; by default the method takes one event
     * @since 0.7.0
     */
    int batchSize() default 0;

    /**
     * How many events it handles at once in the whole cluster, unless {@code distributed-supervisor.messages.types.<name>.concurrency} is set.
     *
     * <p>By default, it handles four on each node, within a bound that leaves connections to requests.
     *
     * @return from 1 to 1,000, or -1 for the default
     */
    int concurrency() default -1;

    /**
     * How many attempts may begin in some time in the whole cluster, unless {@code distributed-supervisor.messages.types.<name>.rate} is
     * set. They are spread evenly.
     *
     * @return such as {@code 50/s}, {@code 100/m} or {@code 5/10s}; by default there is no limit
     */
    String rate() default "";

    /**
     * How long one attempt may take, unless {@code distributed-supervisor.messages.types.<name>.timeout} is set. The
     * method is then interrupted, and the attempt has failed however the method ends. Most socket reads ignore an
     * interruption, so a client needs its own timeout too.
     *
     * @return such as {@code 30s} or {@code 5m}; by default there is no limit
     * @since 0.6.0
     */
    String timeout() default "";

    /**
     * Decides on the thread of the publisher whether an event is saved.
     *
     * @return see {@link EventListener#condition}
     */
    @AliasFor(annotation = EventListener.class)
    String condition() default "";
}
