package io.github.distributedsupervisor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Says how the state of a worker is saved. A {@link Stateful} worker is durable without this annotation, which may also be on an interface:
 *
 * <pre>{@code
 * @Durable(false) // a new price four times a second, which need not be saved each time
 * class TickerFeed implements Child, Stateful<Price> { ... }
 * }</pre>
 *
 * <p>The answered calls of a durable child are never lost. Its state is captured after each message, timer
 * and run, and saved if it has changed. An answer leaves only when that state is confirmed: by the database if there is
 * one, otherwise by the backups. Meanwhile the child handles further messages, which then share one write.
 *
 * <p>When the state is not confirmed, the caller gets an {@link
 * io.github.distributedsupervisor.exception.OutcomeUnknownException}. When it cannot be captured, the child crashes and
 * continues from the state before. While the database is down, a durable child does not restart or end, and its
 * reminders wait.
 *
 * <h2>Fast failover</h2>
 *
 * <p>With {@code fastFailover}, a worker is held by the short lease of its node, as each entity is. This needs a factory that names the
 * class of the worker, as those of the starter do.
 *
 * <ul>
 *   <li><b>All calls wait after about a second without the database</b>, also those that only read. After three leases, the worker
 *       stops until the database is back.
 *   <li><b>Two instances can exist at once.</b> The old one begins no turn and saves nothing, but a running method and its own threads
 *       continue. Do not use the attribute for a child that must be alone with a connection or a device. Before an effect outside
 *       the state, {@code context.checkpoint()} proves that the instance still had the child at that moment.
 * </ul>
 *
 * <p>A node that falls silent must first leave the cluster, which takes {@code cluster.heartbeat-timeout}. A child that
 * had run for less than two seconds waits a little longer, because it may have killed its node. With a tolerance of
 * {@code forever}, the successors of all nodes still wait for an operator.
 *
 * <p>You can add or remove {@code fastFailover} in any deployment. It applies to each child from its next start.
 *
 * <h2>Isolation</h2>
 *
 * <p>The isolation level of a method holds for its transaction alone, unless the transaction manager runs a query as it
 * begins. The driver then sets the level for the session, as for a bean.
 *
 * <h2>The start of a transactional child</h2>
 *
 * <p>While the child starts, its read-only transactions use the primary database instead of a read replica, and bypass
 * Hibernate's second-level cache. If your own code chooses the replica by another sign than Spring's read-only flag,
 * these reads fail until you put {@code @Transactional} on {@code onStart}. Do not load the rows through a cache of one node, such as
 * {@code @Cacheable} with Caffeine or that of MyBatis, because the previous instance may have run on another node.
 *
 * <p>An exception of {@code onStart} that is listed in {@code answers} reaches the caller, and the unknown id leaves no
 * row in {@code supervised_child}. {@code startChild} reports it in a {@code ChildStartException}. If a child that has
 * run before throws the exception, the child is removed. A child that has a state or reminders, or was not started on
 * demand, is restarted as after a crash instead, so that nothing is lost.
 *
 * <h2>Failed commits of a child that is not transactional</h2>
 *
 * <p>A commit can fail after the method has changed the state: at JPA's flush, through {@code @Version}, a deferred
 * constraint or a lost connection, or because an inner transaction has asked for a rollback. A new instance then
 * continues with the state from before the method, even after an answer exception.
 *
 * <p>In a durable child, the same holds for the commit of a bean that a method without a transaction calls.
 * Any other child then crashes, or keeps its state after an answer exception, provided that the child
 * has not terminated itself. The exception of an {@code afterCommit} callback counts as an answer exception, because
 * the SQL is committed.
 *
 * <p>To be able to go back, a child that is not durable captures its state before each method whose transaction is not
 * {@code readOnly}.
 *
 * <p>The following changes are not rolled back:
 *
 * <ul>
 *   <li>the method's calls to other children, a {@code checkpoint()} of a durable child, and the reminders of a child
 *       that is not durable;
 *   <li>the changes of a method that throws an answer exception itself, calls {@code setRollbackOnly()}, or catches
 *       the exception of a bean's commit. Change the state last;
 *   <li>anything after the commit of a reactive transaction, or of a bean that a {@code @Scheduled} method without a
 *       transaction calls.
 * </ul>
 *
 * <h2>Rare differences between a transactional child and a bean</h2>
 *
 * <p>The transaction begins and commits at the position of Spring's transaction interceptor. The result and the state
 * are saved after Hibernate's last flush. The event listeners of children get its events only after the commit.
 *
 * <ul>
 *   <li>If a checked exception ends a transaction that is rollback-only, the caller gets that exception instead of an
 *       {@code UnexpectedRollbackException}.
 *   <li>If a callback before the commit throws a {@code TransactionException} or marks the transaction as
 *       rollback-only, the SQL always rolls back.
 *   <li>If your code ends the transaction in another way than by {@code commit()} on Spring's connection, the call
 *       fails. On H2, only {@code rollback()} on that connection is noticed.
 *   <li>If an {@code afterCommit} callback changes the child, a second write saves the change before the call returns.
 *   <li>If an aspect outside the transaction catches an exception, a caller gets the aspect's result, but other work,
 *       such as a message, still fails.
 *   <li>If such an aspect changes the result, a second write puts it into the receipt. Should the node die between the
 *       two writes, a retry gets an {@code AnswerNotKeptException} instead of the unchanged result. This protection
 *       always covers {@code @PostAuthorize} and {@code @PostFilter}. For any other aspect, it begins only after the
 *       first call on a node whose result the aspect has changed.
 * </ul>
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Durable {

    /**
     * Whether the state is saved after each change. If not, it is saved only when the child moves, is passivated or calls
     * {@link ChildContext#checkpoint}, and <b>a crash or the death of its node loses the later changes</b>.
     *
     * @return true by default
     * @since 0.7.0
     */
    boolean value() default true;

    /**
     * Whether the {@code @Transactional} methods of a durable worker commit before its state is saved, so that <b>the death of
     * its node can leave their SQL without the state, and repeat it</b>. This is for a worker that cannot be {@linkplain
     * #transactional transactional}, for example because it is reentrant or the children are not kept in the database.
     *
     * @return false by default
     * @since 0.7.0
     */
    boolean separateSql() default false;

    /**
     * Whether the SQL of the child's methods commits together with its state. Each method with a writing
     * {@code @Transactional} then runs in one transaction that also saves the state, the receipt, the reminders and a
     * termination. Such a child need not be {@link Stateful}. It needs a database.
     *
     * <p>A durable worker with such a method is transactional without this attribute. Set it for one that has no such
     * method or no state, but sends or receives durable messages.
     *
     * @return false by default
     */
    boolean transactional() default false;

    /**
     * Whether another node takes this worker as soon as its node has left the cluster and has lost its short lease, which takes 1.4 s
     * by default. <b>Calls that only read then wait too while the database is down.</b> Two instances can exist for some time, so their
     * effects outside the state can overlap. It has no effect on an entity, which always has that lease. It needs a database.
     *
     * @return false by default
     */
    boolean fastFailover() default false;
}
