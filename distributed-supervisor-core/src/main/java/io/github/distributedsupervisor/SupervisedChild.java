package io.github.distributedsupervisor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Declares a class as a type of children. */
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
