/**
 * Keeps the valid record of each child in the map, and a copy in the store if there is one.
 *
 * <p>A node compares its partitions with the store when it gets them, after a member has left, and after it has lost
 * its lease. It also compares names that have a tombstone in the map, because the tombstone may come from an outdated
 * backup. Without a quorum, the other side of a split may go on starting children and then die. So the node compares
 * again 20 seconds after a loss, and whenever that time has doubled, for an hour.
 *
 * <p>A node that cannot reach the store may run a child whose row is outdated. Before a node loads a record that the
 * map lacks, it therefore asks all nodes whether they run the child. If one does, the name stays taken, and that node
 * writes the record again.
 *
 * <p>When all nodes stop, the last ones write directly to the store, because the map may no longer answer. They also
 * save the states of children that were stopped for lack of a lease, unless these are older than 45 minutes. Tombstones
 * last only an hour, so an older state could bring a terminated child back.
 *
 * <h2>Limits</h2>
 *
 * <p>Reading, repairing and erasing a state work too, and a change returns when the store has it. Only the purge of an
 * unreadable child is refused: delete its row or entry as the message says, and purge it again. Without a quorum, the
 * other side of a network partition goes on running a purged child until the merge.
 *
 * <p>Changes can be lost in these cases:
 *
 * <ul>
 *   <li>When Hazelcast aborts a merge, the smaller side's changes are dropped. So are those in the partitions of a
 *       member that dies or is cut off during its merge.
 *   <li>A child without receipts can terminate itself or expire just as its node is cut off. The merge then removes it,
 *       even if it has run on the other side meanwhile.
 *   <li>A node without a lease sets the records aside after 45 minutes, or when its clock leaps as far. If it then dies
 *       or is removed from the list, the {@code IN_CLUSTER} checkpoints that the database does not have are lost with
 *       it.
 * </ul>
 */
@NullMarked
package io.github.distributedsupervisor.internal.records.memory;

import org.jspecify.annotations.NullMarked;
