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
 */
@NullMarked
package io.github.distributedsupervisor.internal.records.memory;

import org.jspecify.annotations.NullMarked;
