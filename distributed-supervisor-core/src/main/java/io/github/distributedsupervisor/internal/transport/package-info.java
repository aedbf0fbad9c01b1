/**
 * Sends messages and requests between nodes, and defines their format. This is the only package that
 * uses Hazelcast's internals.
 *
 * <h2>Order</h2>
 *
 * <p>Suppose that a node sends the messages 1, 2 and 3 to a child that moves after handling the first. The other two
 * must reach the new host in order, and none may run twice.
 *
 * <p>Hazelcast's own retries would break that order, so only the library retries messages. Each node has one
 * {@code Channel} for each name that it sends to, which numbers the messages. A mailbox accepts those of one channel
 * only in sequence, and refuses all after a gap. A refused message was not executed, so it is safe to repeat. After a
 * refusal, the channel waits for the outcome of all that it has sent, looks up the host again, and sends the refused
 * messages there. This is a go-back-N protocol, in which one message without a reply delays those behind it.
 *
 * <p>A cast is acknowledged only when the child takes it out of the mailbox. A child that moves can therefore return
 * its waiting messages to their senders. If the old host forwarded them instead, it would have to stay alive.
 *
 * <h2>Batches</h2>
 *
 * <p>Under load, the messages for one node share a Hazelcast operation, if that node has announced that it can read
 * batches. Replies travel in the responses of these operations, because an operation for each reply would double the
 * cost of a call. A failed operation may have carried replies to earlier messages, so the outcome of all unanswered
 * messages is then unknown. {@code Outbox} and {@code Inbox} describe the protocol.
 *
 * <h2>Calls</h2>
 *
 * <p>A child that waits in {@code call} does not count towards {@code child-threads}, because callers could otherwise
 * take all threads.
 *
 * <p>A proxy sends a method's signature and arguments as an ordinary message, so every codec supports calls.
 * {@code void} methods wait, because nobody expects such a call to be lost silently. An immutable local message is not
 * encoded, but its class is checked: otherwise it would work only until the child moves.
 *
 * <p>The mailboxes of a node share one budget in bytes, and each may use at most as much as is still free. A fixed
 * limit for each mailbox would be too small for one busy child or too large for a thousand. A plain total would let one
 * child block all others. The size of a state is limited because each change of its record copies it.
 *
 * <p>A request to start or terminate a child is retried with the same id until it is answered. A termination also names
 * the start that created the child, so a retry cannot end a later child of that name. A coordinator remembers its last
 * 10,000 answers that cannot be read from the records, so a repeated start creates no second child.
 *
 * <p>A timeout is explained from what the caller's node already knows, because the child's node may not answer. So each
 * node looks at its connection pools four times a second, and adds an exhausted one to its announcement for 5 s.
 *
 * <h2>TLS</h2>
 *
 * <p>All connections of a member use mutual TLS. {@code TlsNode} and {@code TlsChannels} use Hazelcast's
 * internals; the other classes know only the JDK's {@code SSLEngine}.
 */
@NullMarked
package io.github.distributedsupervisor.internal.transport;

import org.jspecify.annotations.NullMarked;
