/**
 * Grants leases in a cluster without a database: the nodes confirm each other.
 *
 * <p>A write can be delayed until after a split or a merge, when its revision number may belong to a different record.
 * These checks refuse it:
 *
 * <ul>
 *   <li>Each write names both the revision and the last change that its writer has seen.
 *   <li>A claim also names the incarnation that has ended. The owner of the record accepts it only if it sees the
 *       members that the coordinator has asked, and does not see the old host.
 *   <li>A child does not start if a member has joined and was lost again while its record was being written.
 *   <li>A node that has removed a child's record refuses a late request to start that instance. A leaving node refuses
 *       all starts, even before it announces that it leaves.
 * </ul>
 *
 * <h2>Why leases</h2>
 *
 * <p>Suppose that node C is cut off from A and B. C must stop its children before A and B start them, although no
 * message gets through. The library achieves this with <em>leases</em>: C may run children only
 * for a short time after enough nodes have last confirmed it.
 *
 * <p>Hazelcast cannot do this for us. Its split-brain protection follows the member list, which is still wrong in the
 * first seconds of a network partition. A successful write to the map proves nothing, because an isolated member can
 * write to its own partitions. The open-source edition has no consensus service.
 *
 * <h2>Leases</h2>
 *
 * <p>Four times per lease, a node asks the others to confirm it. When a quorum has done so, the node itself included,
 * the lease is renewed from the moment at which it asked.
 *
 * <p>The node checks its lease before each message, timer and start of a child. It uses both the monotonic clock and
 * the wall clock, because the monotonic one stops while a machine is suspended. The lease also ends when the Hazelcast
 * member shuts down. Without a lease, children handle no messages. They are stopped only after another sixth of a
 * lease, so that one lost packet does not restart them all.
 *
 * <p>The children of a lost node are taken over when a quorum of nodes has not confirmed it for 4/3 of the lease, and
 * promises not to confirm it again. Any two quorums share a node, so one of them knows of the last renewal. Until then
 * no new child is created either, because the lost node may have created one of the same name. A node that has just
 * started knows no earlier renewals, and so acts as if it had just confirmed every lease.
 *
 * <p>The promise covers every node that is not a member at that time, and nodes also make it when they start. So they
 * can refuse a node that joins within the next 4/3 of a lease. If this node is lost before they have confirmed it, they
 * wait for 4/3 of a lease after its removal, however long it has been silent. A refused request cannot count as a
 * confirmation: the node learns nothing from the refusal, and may still renew its lease with a smaller quorum.
 *
 * <p>A node that is cut off still has its lease for a moment, and what it writes then may be lost. So checkpoints,
 * starts, terminations and the actions of operators are answered only after the lease was confirmed once more. A read
 * that began without a lease is retried when the lease is back.
 *
 * <h2>Who counts</h2>
 *
 * <p>A majority is more than half of the largest number of nodes that were connected at the same time, less
 * those that have stopped normally ({@code Electorate}). A node counts from its first lease request, because its
 * announcement may be lost. A node that has left confirms no more leases. A drained node still counts, so draining and
 * undraining do not change the quorum.
 *
 * <p>Counting is not enough. If a new process joins the isolated node C, these two look like a majority of three, while
 * A and B still run. So each node remembers the members of its last quorum ({@code LastQuorum}). If the missing ones
 * could be a quorum by themselves, it confirms no leases until they return, another quorum confirms it, or an operator
 * accepts their loss.
 *
 * <p>A vote on each new member, as in Raft, would close the remaining cases, which {@code Quorum} lists. But three
 * nodes would then not survive two crashes in a row.
 *
 * <h2>A new cluster</h2>
 *
 * <p>A process that reaches nobody has counted one node, and would be its majority. So its first lease also needs a
 * majority of the members in Hazelcast's list. A member that says that it takes no part counts as one of them, because a
 * supervisor need not run on all members. The rule ends for a node when one that has had a lease confirms it, or when an
 * operator accepts the losses. So a cluster that has shrunk can grow again, one node at a time.
 *
 * <h2>A proven death</h2>
 *
 * <p>Each node holds a lock that ends with its process, or a third of a lease after its Hazelcast member. A node that is
 * paused or cut off keeps it. {@code DeathWatch} takes a lock as the proof of a death if it has seen it held, and then
 * finds it free. So a missing, deleted or copied file proves nothing, and neither does a folder whose locks do not reach
 * both processes. A node that has the proof does not wait for the dead node's lease, and subtracts it like one that has
 * stopped normally. The others learn the new number from its announcements.
 *
 * <p>It is safe that only some nodes know of a death. Each node still counts all living ones, so each quorum is a
 * majority of the living, and any two share a node. Two more rules are needed:
 *
 * <ul>
 *   <li>The dead node may have gone on without this one, or admitted nodes that this one has never counted. So each node
 *       notes in its lock who took part when it last had a quorum. Another subtracts it only if it is one of these, and
 *       has counted them all.
 *   <li>Dead nodes may have confirmed the lease of a node that is cut off, and the smaller quorum would not know of that
 *       lease. So they are subtracted only after 4/3 of a lease, unless at most two nodes remain, which must both agree
 *       to any takeover ({@code Deaths}).
 * </ul>
 *
 * <h2>Merges</h2>
 *
 * <p>A node that joins the other side stops its children, and has no lease until Hazelcast has merged all its maps.
 * That can take minutes if the maps are large or a request is lost. The node gets partitions as soon as it has joined,
 * and no child in them can start or fail over meanwhile. So after 10 s it announces the status {@code HANGING}, and
 * other nodes coordinate its names. It waits that long because only it can restore the states that it could not save.
 * On another node, such a child starts from its last checkpoint.
 *
 * <p>The side that joins may have the newest records, for example if it had the quorum and then lost a node. Each of
 * its members brings only its own partitions. If the first one completed a quorum, children would start from outdated
 * records, which would then win. So a node confirms no leases, and does not count as returned, until all nodes of its
 * side have merged ({@code MergingSide}). It stops waiting when the other nodes are a quorum without it, and gives up a
 * node that does not arrive within 10 s. The price is that no child runs during a slow merge if the quorum needs the
 * merging nodes.
 *
 * <p>When a network partition ends, each side may have a record for the same child. {@code RecordMerge} has the rules
 * for choosing one. They work only if the records of an outdated side never look newer. So a merge of two records of
 * the same instance keeps the incarnation, and marking a child as a suspect does not make its record newer. A
 * restart adds one to the incarnation instead of taking it from the clock.
 *
 * <p>With a database, these rules do not apply to a child that its row owns. The map keeps the
 * newer of the two entries as it is, and the row decides.
 */
@NullMarked
package io.github.distributedsupervisor.internal.cluster.majority;

import org.jspecify.annotations.NullMarked;
