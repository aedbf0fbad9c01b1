/**
 * Decides about the names that this node coordinates: start, claim, move, repair.
 *
 * <p>A pass takes a slice of about 1,000 records. With very many records it takes a 32nd of them, because each pass
 * also visits all children of its node. To make up for lost events, one slice of unchanged records is added every 15
 * sweeps. An idle node with many records thus checks them all in 16 minutes.
 *
 * <p>A failover works slice by slice. The coordinator asks the other nodes once for each slice, and their answers are
 * valid only while the members stay the same. Routine checks wait meanwhile. A node that calls a lost child asks its
 * coordinator, which takes that child first. It answers when the child runs, or after a second.
 *
 * <p>A child handles no messages while it moves, so only a few move at a time:
 *
 * <ul>
 *   <li>A new process gets a single child first, because its first start is slow while it loads classes.
 *   <li>A leaving node waits until its partitions have migrated, for at most half of {@code drain-timeout}. It then
 *       hands off 32 children at a time, beginning with the jobs. A busy child lets the next one go first. After a
 *       third of the remaining time, all other children go at once, so that slow ones still leave in time.
 *   <li>To balance the cluster, a coordinator begins the next move when an earlier one has ended, and checks first that
 *       it is still needed. If the placement depends on loads, it plans only as many moves as may be under way.
 * </ul>
 *
 * <h2>Who decides</h2>
 *
 * <p>The coordinator of a name is normally the owner of its Hazelcast partition. But a member also owns partitions
 * before its application is ready and while it shuts down, and Hazelcast's events can be lost. So the nodes announce
 * their status and their child types to each other. If the owner is not ready, rendezvous hashing chooses another node.
 * Two nodes may then coordinate a name for a moment. That does no harm, because a record changes only by
 * compare-and-set.
 *
 * <p>After the loss of a node, a record may come from a backup that has missed the last change, so the child may
 * already run elsewhere. Before a takeover, the coordinator therefore asks all nodes what they run, and waits until
 * each has answered or was removed. For the same reason, a missing record does not free a name at once. Without a
 * database, the name stays taken for three sweeps after the record has vanished.
 *
 * <h2>Moves</h2>
 *
 * <p>By default, a child runs on the owner of its partition, which each node can calculate without further data.
 *
 * <p>With {@code leastLoaded}, all coordinators see the same loads and decide at the same time. If each balanced the
 * cluster alone, together they would move far too many children. So each counts its own moves once for every
 * coordinator. A child moves only from a node with 1.25 times its share, or children would swing back and forth. A pin
 * names its node by name or address, because member ids change with each restart.
 *
 * <h2>Builds</h2>
 *
 * <p>Each node announces its build and its traffic, and a start or a wake names its sender. A record does not name a build:
 * a child that last ran on blue would wake there after a switch. So the nodes remember the builds of those that have left.
 *
 * <p>Only the host sees who calls a running child, so it begins a move to the caller's build. The coordinator then leaves
 * the child in that build. The traffic of whole builds decides the direction. With the calls of one child alone, a rarely
 * called child would change its build with each call of a canary.
 *
 * <p>Calls from children are no traffic, or a job would keep an idle build busy for ever. They still move their receivers
 * to a build that has the traffic, so the children that a moved entity calls follow it. A sweep of durable messages looks
 * like such a call, so only the leading build sweeps.
 *
 * <h2>Many records</h2>
 *
 * <p><b>A pass does not read all records.</b> The {@code WorkQueue} gets only the names whose records have changed or
 * still need an action. A checkpoint does not count as a change. There is no index in memory, because it would be a
 * second copy that can differ from the map.
 *
 * <p><b>Writes and starts are batched.</b> Writes to one partition share a Hazelcast operation, although each has its
 * own compare-and-set. Starts on one node share a request, whose answer waits at most 100 ms for slow ones. Each start
 * still writes the record twice, as {@code STARTING} and as {@code RUNNING}, because a caller that is told of a running
 * child must find it so.
 *
 * <p><b>A listing reads only its own page.</b> Each node keeps the names of its children in order. Hazelcast's paging
 * predicate would decode all records, and a list that is kept by entry listeners would miss events.
 *
 * <p><b>The audit only counts.</b> It looks for children that are missing or run twice, one sweep after a partition was
 * checked, when its children have stopped changing. The passes repair what it finds.
 *
 * <h2>Declarations</h2>
 *
 * <p>Compares existing children with the declarations and templates of all nodes.
 *
 * <p>A job that no node declares is not terminated, because the only node that has it may just be restarting. For the
 * same reason, a child whose declaration was removed is only stopped. Its record gets a note that keeps the coordinator
 * from starting it. An older release ignores these {@code SpecNotes}, and starts the child.
 */
@NullMarked
package io.github.distributedsupervisor.internal.placement;

import org.jspecify.annotations.NullMarked;
