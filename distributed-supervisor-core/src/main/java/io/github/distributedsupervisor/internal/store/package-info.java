/**
 * Calls the database within time limits, and finds out whether it answers.
 *
 * <h2>Rows</h2>
 *
 * <p>The row of a child is its valid record, by the rules in {@code docs/design/rows.md}. A save changes a row only to
 * a higher incarnation or revision. One that arrives late therefore does no harm, and saves need neither an order nor a
 * lock.
 *
 * <p>Hazelcast's {@code MapStore} is not used. It takes a failed first load for an empty one, fails all operations
 * while it loads, and blocks the reads of a partition behind a slow write.
 *
 * <h2>Starts</h2>
 *
 * <p>The first start of a child succeeds only when its record is saved. A coordinator takes over a first
 * start that seems to hang only after 15 s. By then the save has succeeded or failed, so no child runs without a row.
 * Later starts
 * do not wait until the phase {@code RUNNING} is saved, because a restore needs only the claim and the state.
 *
 * <h2>Outages</h2>
 *
 * <p>During an outage, a node keeps only the newest unsaved record of each name. After a failed save, it reads a row
 * that does not exist. If that works, the database has refused only this one record; otherwise it is down.
 *
 * <p>A hanging statement is interrupted only after 30 s, because an interruption closes an H2 file for the whole
 * application. The overall health status stays {@code UP}, or a load balancer would remove all nodes at once.
 *
 * <p>At each sweep, a node reads the versions of a few rows that it has saved. A version never decreases, so an older
 * one shows that the database has lost changes, for example by the restore of a backup.
 */
@NullMarked
package io.github.distributedsupervisor.internal.store;

import org.jspecify.annotations.NullMarked;
