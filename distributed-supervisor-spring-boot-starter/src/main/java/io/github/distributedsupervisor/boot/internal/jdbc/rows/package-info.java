/**
 * Reads and writes the rows of children and their receipts.
 *
 * <p>A row has the child's spec, arguments, saved state, schedules, reminders and incarnation, and whether it sleeps or
 * is quarantined. You can read its name, type, phase and incarnation with SQL. The row of a terminated child is deleted
 * after an hour. Waiting calls, casts and timers are not kept. A {@code TEMPORARY} child ends if it runs on the last
 * node that stops. It comes back if it sleeps, or if it was on its way to another node, as happens when all nodes stop
 * together. H2 also works in its modes for PostgreSQL, MySQL, Oracle and SQL Server.
 *
 * <h2>Batches</h2>
 *
 * <p>On PostgreSQL, MariaDB and MySQL, small records wait up to 50 ms for the statement that is under way, and are then
 * saved as one batch. A batch commits by itself and locks its rows in the order of their names, so that two nodes
 * cannot deadlock.
 *
 * <p>Each row gets its own result: it was saved, a newer row was there already, or it was refused because the node is
 * no longer active. Only the first result releases the answer of a durable child. If the statement fails, all results
 * are unknown, and each record is saved again alone. On MariaDB, the {@code INSERT} that follows an {@code UPDATE}
 * without a match has a transaction of its own, because the gap locks of that {@code UPDATE} could cause a deadlock.
 */
@NullMarked
package io.github.distributedsupervisor.boot.internal.jdbc.rows;

import org.jspecify.annotations.NullMarked;
