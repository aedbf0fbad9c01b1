/**
 * Runs the turns of transactional children in Spring's transactions.
 *
 * <p>{@code docs/design/transactions.md} has the steps of a turn. The core's {@code TransactionDriver} takes them, and
 * {@code TurnTransaction} carries them out.
 *
 * <h2>The child's row</h2>
 *
 * <p>The row is written last, also after Hibernate's own callbacks. If it were locked or its record held during the
 * method, a hanging child could be neither taken nor stopped. On PostgreSQL, this last statement also fails if the
 * method has swallowed the error of an earlier one.
 *
 * <p>A connection of the application may have the schema of a tenant, or lead to another database. So the statements
 * name their schema, and {@code TablePlace} compares the name of the database and the start time of its server with
 * those that the store sees. A row could not prove the place, because a copy has it too.
 *
 * <p>The commit waits for a synchronous replica like any save. PostgreSQL reports a cancelled wait only by a warning,
 * which counts as an unknown outcome. A host that is paused halfway through sending a statement is not idle for the
 * server, and may keep its locks until its connection ends.
 *
 * <h2>PostgreSQL</h2>
 *
 * <p>The library adds one round trip to the application's SQL. It sets the limits and the mark of the transaction with
 * {@code SET LOCAL}, which takes no snapshot. {@code PostgresCommit} sends the row and the commit together. Spring's
 * own commit then sends nothing, or throws the exception of the real one.
 *
 * <p>The row and the commit stay separate wherever that could change an outcome: behind a pooler or a wrapper of the
 * pool, with a subclass of Spring's JDBC transaction manager, and after 500 ms. The server may have ended a longer
 * transaction for being idle, which would then look like a lost commit.
 *
 * <h2>MySQL and MariaDB</h2>
 *
 * <ul>
 *   <li>A savepoint marks the transaction, and is released when the row is written. That fails after a deadlock and
 *       after an implicit commit alike, so such a turn is never retried.
 *   <li>The limits belong to the session. {@code SessionLimits} restores them right after the commit or rollback, or
 *       ends the connection. {@code KILL} could hit the next user of a pooled connection.
 *   <li>Only the {@code UPDATE} proves ownership, because a query may read an old snapshot. It also compares the
 *       identity of the server.
 *   <li>Messages are read first and then changed by id. A change by range would wait for open senders, and lock the
 *       gaps in which they insert.
 * </ul>
 *
 * <h2>Rollbacks</h2>
 *
 * <p>After a rollback, a new instance starts, because {@code restoreState} need not work twice on one object. The
 * receipt of an answer exception is saved alone, with the state from before the method. A stop saves no state of its
 * own.
 *
 * <p>A conflict or an outage does not count towards a quarantine, or an outage would quarantine all busy children. Its
 * pauses are counted in the host's memory, apart from the back-off of crashes. When the sender is going to retry a
 * call, the mailbox refuses that sender's later messages, which keeps their order.
 *
 * <p>Spring skips its rollback when a callback throws a checked exception, so retries would empty the pool.
 * {@code TurnTransaction} therefore rolls back the connection and Hibernate's session itself, and
 * {@code SkippedCleanup} does the rest. Transactions that the application begins, such as with {@code REQUIRES_NEW},
 * keep Spring's behaviour.
 */
@NullMarked
package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import org.jspecify.annotations.NullMarked;
