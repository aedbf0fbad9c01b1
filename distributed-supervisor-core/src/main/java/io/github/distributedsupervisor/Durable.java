package io.github.distributedsupervisor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a {@link Stateful} child, or an interface of it, whose answered calls are never lost. Its state is captured after each message, timer
 * and run, and saved if it has changed. An answer leaves only when that state is confirmed: by the store if there is
 * one, otherwise by the backups. Meanwhile the child handles further messages, which then share one write.
 *
 * <p>When the state is not confirmed, the caller gets an {@link
 * io.github.distributedsupervisor.exception.OutcomeUnknownException}. When it cannot be captured, the child crashes and
 * continues from the state before.
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Durable {

    /**
     * Whether the SQL of the child's methods commits together with its state. Each method with a writing
     * {@code @Transactional} then runs in one transaction that also saves the state, the receipt, the reminders and a
     * termination. Such a child need not be {@link Stateful}. It needs the recommended set-up, in which
     * {@code distributed-supervisor.cluster.type: database} keeps the records in the database.
     *
     * @return false by default
     */
    boolean transactional() default false;

    /**
     * Whether another node takes the child as soon as its node has left the cluster, without waiting for the end of that node's
     * lease. No answer then leaves before the child's row was written after its turn, so a replaced instance answers nothing.
     * <b>A call that only reads costs a write, and fails while the database is down.</b> Two instances can exist for some time, so
     * their timers and effects outside the state can overlap. It needs the recommended set-up, in which
     * {@code distributed-supervisor.cluster.type: database} keeps the records in the database.
     *
     * @return false by default
     */
    boolean fastFailover() default false;
}
