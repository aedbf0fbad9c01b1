/**
 * Lets the row of each child decide who owns it. This is the database set-up.
 *
 * <p>The column {@code due_at} has the next run or the expiry of a passivated child, and the end of a tombstone. It is
 * 0 for a child that is awake, and for a row that was written without it. The value 1 marks a due child that no node
 * can run, and 2 a row that cannot be read. These rules apply to passivated children:
 *
 * <ul>
 *   <li>The take that wakes a child writes {@code RUNNING} at once, and the instance knows that its first state is
 *       saved. So a read costs one load and one update. A start that takes more than a second is written as
 *       {@code STARTING}. If a node dies within that second, {@code PoisonCheck} counts the child among those that have
 *       just started. A temporary child wakes as {@code STARTING}, because a take that commits late would otherwise
 *       look like its crash.
 *   <li>On PostgreSQL, a take skips a locked row and is repeated for half a second, so it holds up neither its batch
 *       nor a connection. Until it has got the lock, it decides nothing.
 *   <li>{@code DueRows} loads the rows that are due within five sweeps, oldest first and at most 1,000 for each
 *       coordinator. {@code Reconciler} then wakes or removes them. {@code DueTimes} marks a row that cannot wake, so
 *       that it does not block the others. {@code MarkedRows} reads all marked rows again when the nodes change, and 20
 *       at each sweep. That finds a repair, and a mark that a former coordinator has set late.
 *   <li>One node counts the sleeping children, and the others tell it how many they have changed. {@code Recounts} lets
 *       the count rest until that is a hundredth of the table.
 *   <li>{@code RowRepair} evicts an entry when its row has the same version. It also compares the entries with the rows
 *       of children that are awake: after a lost member or a merge, and every 15 sweeps, because a take can commit
 *       late. After a loss, requests wait for this comparison. It does not read sleeping rows.
 *   <li>An entry without a row is dropped only if the list of nodes proves that the database has not gone back.
 *       Otherwise it is written back, unless its child follows its row. The first revision of a row grows with the term, so a running child also covers
 *       an earlier child with its name in a backup.
 * </ul>
 *
 * <h2>Store</h2>
 *
 * <p>Calls the database within time limits, and finds out whether it answers.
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
 * <p>A host that has lost its lease releases its children in their rows, which the other nodes read while they wait.
 * {@code mergeState} gets a state only if that save was not confirmed, and never the state of a durable child.
 *
 * <p>A host lets a child that follows its row go after a commit with an unknown outcome, or when it alone lacks the database.
 * For that, it puts an entry without a host into the map. Its revision is two above the host's record, so that it is
 * never taken for the row of a late commit. The entry only says that the child may be taken, and the taker continues
 * from the row.
 *
 * <h2>Starts</h2>
 *
 * <p>A child whose first {@code onStart} throws an answer exception has never run, so no old copy could bring it back.
 * Its tombstone is deleted before the caller gets the answer, unless it has replaced that of an earlier child.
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
 * one shows that the database has lost changes, for example by the restore of a backup. A busy child would replace
 * such a row before the sweep, so each save also requires the revision that was last confirmed. If the row is older, the
 * node notes the loss. It stops a child that follows its row, and saves any other one again.
 */
@NullMarked
package io.github.distributedsupervisor.internal.records.rows;

import org.jspecify.annotations.NullMarked;
