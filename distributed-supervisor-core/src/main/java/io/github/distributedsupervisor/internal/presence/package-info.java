/**
 * Registrations and watches. Knows nothing of Hazelcast, and needs neither a lease nor the database.
 *
 * <h2>Each node has the whole list</h2>
 *
 * <p>Suppose that a charger connects to node A, and a controller on node B calls it. Only A knows that the socket is
 * open, and that knowledge must end with A. So each node is the only author of its own <i>claims</i>: its registrations
 * and its running workers. It sends them to all other nodes. A {@code NameTable} has the claims of all members, and the
 * newest claim of a name wins. A call finds its node there without any message.
 *
 * <p>A distributed map would keep the entries of a lost node, lose those of living nodes together with a partition, and
 * drop events. Here, a lost node takes exactly its claims with it, and after a merge each node sends its claims again.
 * The price is about 300 bytes on each node for each registration of the cluster. Workers are sent only to the nodes that
 * have had a registration or a watch, so an application without these exchanges a few messages when a node joins, and no more.
 *
 * <h2>Updates</h2>
 *
 * <p>A {@code Feed} sends numbered updates to one node, one at a time, and repeats each until it is answered. Changes of
 * one name that gather meanwhile become one. The {@code Copy} on the other node takes them only in sequence. If it cannot,
 * for example because it has dropped the sender as lost, the feed begins a new <i>session</i> with all claims, at whose
 * end the copy removes the others. An empty update each second finds such a copy.
 *
 * <p>An update is <i>complete</i> if nothing waits behind it. It then has its sender's latest <i>round</i>, and echoes
 * that of the receiver. So when all nodes have echoed a round, they have this node's claims, and it has theirs. A
 * registration returns after such a round, and a watch begins after one. Neither waits for a silent node longer than 2 s,
 * not counting the pauses of its own process.
 *
 * <p>Updates travel like the signals of streams. A node of 0.7.0 gets none, and {@code OldNodes} asks it for its workers each second.
 *
 * <h2>Which claim is the newest</h2>
 *
 * <p>A stamp is the time of the cluster, but greater than each stamp that its node has seen. So a registration always wins
 * against one that had returned before it began. In a network partition, the clocks decide. The author of a registration ends
 * it when it learns of a newer one, or of a child with its name.
 *
 * <h2>Watches</h2>
 *
 * <p>A {@code WatchQueue} keeps what its watcher was told, and which names have changed since. Each event is made from the
 * table when the watcher asks for it, so a slow watcher skips states and needs no more memory than a fast one.
 *
 * <h2>Threads</h2>
 *
 * <p>The {@code Tracker} changes all this on one thread, which runs no user code. Other threads only read the table. A
 * registered object is called by a process like that of a child, which begins with its first call.
 */
@NullMarked
package io.github.distributedsupervisor.internal.presence;

import org.jspecify.annotations.NullMarked;
