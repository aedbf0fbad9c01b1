/**
 * The database set-up: the list of active nodes, the rules by which it changes, and the leases that follow from it.
 *
 * <p>{@code docs/design/database-cluster.md} has the rules. {@code GroupKeeper} applies them, and {@code Standby} does
 * so while the node is not listed. These are the reasons for their details:
 *
 * <ul>
 *   <li>The list has random ids instead of Hazelcast's member ids, because those change when a partitioned cluster
 *       merges.
 *   <li>No advisory lock of the database is used, because such a lock ends with its connection while the process may
 *       work on. Each statement commits by itself, so a paused process holds no row lock.
 *   <li>The heartbeat is a write, because an outdated replica could answer a read. It also demands that the counter is
 *       not below the last value that the node has seen, which reveals a database that went back.
 *   <li>In a network partition, the smaller side waits before it proposes a list, so that the larger side usually wins.
 *       So does a side that takes no children.
 *   <li>A failed read begins a standby's time of observation again. Each later change of the list passes on what is
 *       left of its wait.
 *   <li>A term is at least the current epoch second, and a new one begins about every five minutes, so that tombstones
 *       can be deleted.
 *   <li>After a lost member, a node compares the rows of all children that are awake. If it compared only its own
 *       partitions, it would miss those that migrate meanwhile.
 *   <li>Entities need only the short lease, which {@code ShortLeaseKeeper} renews by the rules of {@code docs/design/short-lease.md}.
 *       Listeners need both leases. So the tolerance does not apply to either, even if it is {@code forever}.
 *   <li>A job has the long tolerance only during a run, which begins when its row says so. The end of the run is saved
 *       like any change, after an outage if need be.
 * </ul>
 *
 * <h2>Clients</h2>
 *
 * <p>A client is a lite member with the parts of a node, but it never asks to be listed. {@code PartitionTable} leaves
 * clients out of the members, so no takeover asks a client, and its loss does not make the map untrusted. Nodes send it
 * their announcements without waiting. A starting member ignores the addresses of clients. The search for the other
 * side of a network partition includes them, because only the oldest member answers it.
 */
@NullMarked
package io.github.distributedsupervisor.internal.cluster.database;

import org.jspecify.annotations.NullMarked;
