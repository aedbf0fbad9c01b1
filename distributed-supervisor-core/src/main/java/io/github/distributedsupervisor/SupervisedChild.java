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
