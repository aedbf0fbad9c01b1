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
 * its SQL takes effect exactly once. Without it, the method runs at least once and holds no connection. Events have no order, and are
 * retried like {@linkplain io.github.distributedsupervisor.DurableMessages durable messages}. A listener runs on one node at a time.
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
     * How many events it handles at once in the whole cluster, unless {@code distributed-supervisor.messages.types.<name>.concurrency} is set.
     *
     * <p>The listeners that keep the default also share a bound on each node, which leaves connections to requests.
     *
     * @return from 1 to 1,000; by default 4
     */
    int concurrency() default 4;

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
