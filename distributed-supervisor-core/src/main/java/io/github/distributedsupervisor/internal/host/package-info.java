/**
 * The children that run on this node.
 *
 * <p>The control thread of a node can hang. Before a takeover, coordinators still ask this node whether it runs a
 * child. Another thread answers, and must not miss a claim that is under way. So a node notes the name before it writes
 * a claim. It drops the note only when the child is in its list of running children, or the claim was refused. The
 * answering thread reads first the notes and then the list, and so finds every earlier claim. A later claim competes
 * with the takeover for the same revision of the record, and only one of them wins. When the control thread continues,
 * its outdated writes fail in the same way.
 *
 * <h2>Restarts</h2>
 *
 * <p>In Erlang's OTP, a supervisor whose children crash too often gives up, and its own supervisor restarts it. There
 * is no higher supervisor here. So each child has its own restart limit, beyond which it is quarantined until a person
 * releases it. With OTP's default limit, a short outage of a database would quarantine every child that uses it. So the
 * default keeps trying without an end, unless the state cannot be read.
 *
 * <p>The limit and the number of restarts are in the record, so they survive a move. The random part of a delay is
 * derived from the child's name, so that a simulation can be repeated.
 *
 * <p>A child whose state cannot be captured still moves, with its last checkpoint, because its node could otherwise
 * never stop.
 *
 * <p>After a fatal error such as an {@code OutOfMemoryError}, the node hands off its children and takes no more until
 * it is restarted. A child that causes a second such error is quarantined. The library does not end the process,
 * because the cause may be as harmless as one oversized array. Use {@code -XX:+ExitOnOutOfMemoryError} for that.
 *
 * <h2>Failed commits</h2>
 *
 * <p>A commit fails when its method has already changed the child, so the instance cannot go on. {@code FailedCommits}
 * notices that, and a new instance starts, because {@code restoreState} need not work twice on one object. A durable
 * child's saved state is the one from before the message. Any other child would fall back to its last checkpoint and
 * lose changes that did commit, so its state is captured when the transaction begins, and becomes the checkpoint if the
 * commit fails.
 *
 * <p>Callers can cause such a failure at will, with duplicate input. Its restart therefore does not count, but waits
 * until the instance is 50 ms old. Runs and listeners do count, because a new instance begins runs again by itself.
 *
 * <p>An entity has all that counts in its last commit, so a back-off would protect nothing, and would let one bad
 * request or one provider stop all its callers. {@code TurnRules.decideContained} therefore delays the failed work
 * instead of the entity, and after a call the next instance starts without those 50 ms.
 *
 * <p>The starter sees the end of a method's own transaction through a {@code TransactionSynchronization}. It recognizes
 * the failed commit of another bean by the stack trace, because the class of the exception is the same as for a failed
 * statement.
 *
 * <h2>Methods that do not return</h2>
 *
 * <p>Nobody can tell a hanging method from a slow one. So {@code onStart} has a time limit only when the child is
 * terminated. With a general limit, a child that starts slowly would fail on one node after the other. For the same
 * reason, requests between nodes have no timeout. They end when the other node answers, leaves or hangs.
 *
 * <p>{@code close()} interrupts the remaining children and returns. The supervisor's daemon threads end when those
 * children have returned from their methods. A child that ends by itself while it is being stopped is removed instead
 * of handed off, or a finished job would begin again. Each loop of the supervisor logs an {@code Error} and continues,
 * because a dead loop would end all failovers.
 *
 * <h2>Children that kill their nodes</h2>
 *
 * <p>A child that ends its process when it starts, for example in native code, would fail over from node to node until
 * none is left. {@code PoisonCheck} finds it.
 *
 * <p>When a node dies, each child that had run there for less than 2 s is a <em>suspect</em>, unless it had moved there
 * after running well, or is a job between two runs. The suspects are started in eight groups,
 * one after the other. Starting one at a time would take minutes, and groups of growing size would cost more nodes.
 *
 * <p>A restart after a rollback or crash counts like such a move if the child's first start on the node is 2 s ago. A
 * child whose start keeps failing stays a suspect, because its record does not tell a back-off from a start.
 *
 * <p>The time of a death is that of Hazelcast's event, or of the first lease request that the node has missed,
 * whichever is earlier. With a later time, the culprit would seem to have run for long enough on a busy machine. A
 * child that kills its node after more than 2 s is not found.
 *
 * <h2>A control thread that hangs</h2>
 *
 * <p>One thread of each node starts, stops and moves its children. When it has been in one task for 5 s, the node
 * announces the status {@code HANGING}, and other nodes coordinate its names. It keeps its lease, and its children go
 * on handling messages, but they can neither stop nor restart.
 */
@NullMarked
package io.github.distributedsupervisor.internal.host;

import org.jspecify.annotations.NullMarked;
