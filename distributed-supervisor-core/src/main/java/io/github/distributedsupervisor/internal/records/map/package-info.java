/**
 * Keeps the only record of each child in the map, in the network set-up. The records end with the last node.
 *
 * <h2>Limits</h2>
 *
 * <p>Reading, repairing and erasing a state work too. Only the purge of an unreadable child is refused: delete its
 * entry as the message says, and purge it again.
 *
 * <p>Changes can be lost in these cases:
 *
 * <ul>
 *   <li>When Hazelcast aborts a merge, the smaller side's changes are dropped. So are those in the partitions of a
 *       member that dies or is cut off during its merge.
 *   <li>A child without receipts can terminate itself or expire just as its node is cut off. The merge then removes it,
 *       even if it has run on the other side meanwhile.
 * </ul>
 */
@NullMarked
package io.github.distributedsupervisor.internal.records.map;

import org.jspecify.annotations.NullMarked;
