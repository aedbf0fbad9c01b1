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
 * and later steps of a future do not see them. The propagated principal is the user's name, or a {@code User} without a
 * password, because credentials and details can contain secrets.
 *
 * <h2>Scheduled methods and listeners</h2>
 *
 * <p>{@code @Scheduled} methods and event listeners, also {@code @TransactionalEventListener} and
 * {@code ApplicationListener}, wait in the mailbox like messages. They neither wake a child nor keep it awake. On an
 * entity, they therefore stop when it is passivated, by default after two idle minutes, and the start logs a warning.
 * Use a reminder instead of a schedule, and let a listener on a bean send the entity a durable message.
 *
 * <ul>
 *   <li>A schedule begins anew with each instance, except after a rollback. {@code /actuator/scheduledtasks} does not
 *       list it.
 *   <li>Only the children on the publishing node get an event, outside the publisher's transaction. They share the
 *       event object.
 *   <li>The publisher does not wait.
 *   <li>Events wait while a child restarts. It misses them while it moves or its mailbox is full.
 * </ul>
 *
 * <p>A {@code @JmsListener}, {@code @KafkaListener} or {@code @RabbitListener} of a child starts after {@code onStart},
 * and stops before the state is captured. But it bypasses the mailbox, so it runs at the same time as the child's other
 * methods, and the start warns of that. Put it on a bean that calls the child instead. The supervisor cannot stop the
 * listeners of other libraries, nor those in an endpoint registry of your own. When a container stops after an error,
 * the child crashes, and continues with its last saved state.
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
