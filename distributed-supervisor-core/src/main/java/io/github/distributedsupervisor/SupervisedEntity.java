package io.github.distributedsupervisor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a class as a type of entities: one durable object for each id, which its first call creates, and whose state commits
 * together with its SQL, messages and events.
 *
 * <pre>{@code
 * @SupervisedEntity(value = "cart", expireAfter = "30d")
 * class CartChild extends EntityChild<CartState> implements Cart { ... }
 *
 * supervisor.entity(Cart.class, id).checkOut(key);
 * }</pre>
 *
 * <p>It takes the place of {@link SupervisedChild} with {@code onDemand} and of {@link Durable}, and adds these rules:
 *
 * <ul>
 *   <li>An exception rolls back all that its method has changed, unless Spring's rules commit the transaction of that method.
 *   <li>An exception that the interface declares, or that has an HTTP status from 400 to 499, reaches the caller as itself, and
 *       is no crash. This holds for other exceptions too, which leave a request key free.
 *   <li>A method of a transactional entity fails if it writes SQL without {@code @Transactional}. This is not
 *       noticed if it uses the {@code DataSource} directly, or a template on it that is not a bean.
 * </ul>
 *
 * <p>The idle time starts again when an entity moves. An entity does not expire while it has a timer, a reminder, a
 * waiting message or a dead letter, or is in quarantine. A call at the moment of the expiry finds either the whole
 * entity or a new one. To run code at the end, set a reminder that terminates the entity.
 *
 * <p>Use a {@code transient} field only for what can be derived again. Each rollback of
 * an entity or state with such a field starts a new instance.
 *
 * <p>A result that cannot be copied rolls the call
 * back, and so does a change in a {@code readOnly} method, because JPA would discard its other changes.
 *
 * <p>The {@code key} of a cache annotation must call a public method of the entity that reads its id, unless it evicts
 * all entries. {@code @Cacheable} must also name each argument, in the key or a condition. The default key generators
 * of Spring and JCache are refused. One that the annotation names is not checked, so it must read the id from its
 * target itself. If all entities share an entry, move the annotation to a bean.
 *
 * <p>While the heap is too full to wake large entities, a failing reminder waits at least a minute, and writes its
 * entity's state again at each attempt.
 *
 * @since 0.5.0
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface SupervisedEntity {

    /**
     * The name of the type. It is stored with each entity, so keep it when you rename the class.
     *
     * @return some of the characters {@code A-Z a-z 0-9 . _ @ -}
     */
    String value();

    /**
     * The time without messages after which an entity leaves the memory, until its next one.
     *
     * @return written like {@link SupervisedChild#passivateAfter}; by default two minutes, and empty for never
     */
    String passivateAfter() default "2m";

    /**
     * The time without messages after which an entity is removed with its state. Each call begins the time anew, even
     * a retry that only gets the saved answer.
     *
     * @return written like {@link #passivateAfter}; by default never
     * @see ChildSpec#expireAfter(java.time.Duration)
     */
    String expireAfter() default "";

    /**
     * Further unchecked exceptions that reach the caller as themselves, and are no crashes. Subclasses are included.
     * They use up a request key, end a reminder, and set a durable message aside.
     *
     * @return none by default
     */
    Class<? extends RuntimeException>[] answers() default {};

    /**
     * See {@link Durable#transactional}. Without it, an entity needs a state, and has no durable messages or events.
     *
     * @return true by default
     */
    boolean transactional() default true;

    /**
     * Has no effect, because each entity fails over as soon as its node has lost its short lease. See {@link Durable#fastFailover}.
     *
     * @return false by default
     */
    boolean fastFailover() default false;

    /**
     * Whether all tenants use the same entities of this type, such as exchange rates. Each call then runs for the tenant
     * of its caller. Otherwise each tenant has its own entity for an id, and code without a tenant reaches none.
     *
     * @return false by default
     * @since 0.7.0
     */
    boolean sharedByTenants() default false;
}
