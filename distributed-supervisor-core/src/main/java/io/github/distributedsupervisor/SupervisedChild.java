package io.github.distributedsupervisor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a class as a type of children.
 *
 * <p>In a network partition, {@code onStop} begins at least 0.5 s before the child starts elsewhere, unless another
 * method is still running. When a reentrant child terminates itself, its other open calls get one second, and then fail
 * with an {@code OutcomeUnknownException}.
 *
 * <p>A proxy works for any interface of the child except {@code Child} and {@code Stateful}. A {@code Mono} or
 * {@code Flux} calls the child at each subscription. Propagated values are removed when the method returns, so timers
 * and later steps of a future do not see them. The propagated user is a copy without passwords and tokens. If no true
 * copy can be made, its principal throws a {@code PrincipalUnavailableException}.
 *
 * <h2>Scheduled methods and listeners</h2>
 *
 * <p>The {@code @Scheduled} methods and event listeners of a worker wait in its mailbox like messages. They neither wake
 * it nor keep it awake. It can listen only to the events that each node publishes about itself or the cluster's nodes,
 * such as {@code ContextClosedEvent}, {@code AvailabilityChangeEvent} and {@code NodeUpEvent}.
 *
 * <ul>
 *   <li>A schedule begins anew with each instance, except after a rollback. {@code /actuator/scheduledtasks} does not
 *       list it.
 *   <li>The workers of a node share the event object, and the publisher does not wait for them.
 *   <li>Events wait while a worker restarts. It misses them while it moves or its mailbox is full.
 * </ul>
 *
 * <p>The application does not start if a child has any other listener, also one of a message broker, or if an entity
 * has a listener at all. Put the listener on a bean that calls the child. An entity that sleeps needs a reminder
 * instead of {@code @Scheduled}.
 *
 * <h2>Moves</h2>
 *
 * <p><b>A reentrant child</b>, which takes new messages while the futures of earlier ones are open, moves when all
 * these futures are complete. New messages wait for at most two seconds, so that short futures can end, and are then
 * handled as usual. A future that is still open at the time limit, such as a long poll, fails with an
 * {@code OutcomeUnknownException}. The state is kept.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface SupervisedChild {

    /**
     * The name of the type. It is stored in the records of the cluster, so keep it when you rename the class.
     *
     * @return the type; by default the name of the class
     */
    String value() default "";

    /**
     * Whether children of this type start on demand: the first message to a name of the form {@code type:anything}
     * starts the child.
     *
     * @return false by default
     */
    boolean onDemand() default false;

    /**
     * The time without messages after which a child goes to sleep, unless its spec has another. The Spring Boot starter
     * resolves placeholders; elsewhere their defaults apply.
     *
     * @return a number with one of the units {@code ms}, {@code s}, {@code m}, {@code h} and {@code d}; by default never
     * @see ChildSpec#passivateAfter(java.time.Duration)
     */
    String passivateAfter() default "";

    /**
     * The time without messages after which a child is removed with its state, unless its spec has another.
     *
     * @return written like {@link #passivateAfter}; by default never
     * @see ChildSpec#expireAfter(java.time.Duration)
     */
    String expireAfter() default "";

    /**
     * Whether the child handles the next message before the answer to the current one is complete. This matters only
     * when a handler returns a {@link java.util.concurrent.CompletionStage}. The handlers themselves still run one at a
     * time. Complete each stage, for example with {@code orTimeout}: its message counts for the memory of the mailbox
     * until then, even when the caller has stopped waiting.
     *
     * @return false by default: the next message waits for the answer
     */
    boolean reentrant() default false;

    /**
     * Unchecked exceptions that are answers instead of crashes when a message handler throws them. Subclasses are
     * included.
     *
     * @return none by default
     * @see ChildSpec#answers(Class[])
     */
    Class<? extends RuntimeException>[] answers() default {};
}
