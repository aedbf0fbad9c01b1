/**
 * Carries streams from children to subscribers, and cancellations back. Knows nothing of Hazelcast.
 *
 * <h2>Opening and pulling</h2>
 *
 * <p>A subscription is an ordinary call through the child's channel, so it wakes the child, follows moves and keeps its
 * place among the caller's messages. It has a kind of its own. A header carries a number by which both nodes know it. A cancellable call has only the header.
 *
 * <p>After the answer, {@code ReadStream} pulls frames from {@code ServedStream} on the node that has answered. Pulls
 * share the operations of calls, but bypass the channel and the mailbox. A pull that waited in the channel would hold
 * up the recovery after a refusal, and must not follow the child to another node.
 *
 * <p>Only one pull is under way for each stream. So frames cannot overtake each other, and a lost frame is a missing
 * reply, which ends the stream. A pull without elements is answered after 5 s, and a stalled subscriber asks every 2 s
 * whether its stream has ended. Either side gives up after 20 s of silence. These times are counted in ticks, so that a
 * paused process does not blame the other one.
 *
 * <h2>Reading a source</h2>
 *
 * <p>{@code Source} encodes each element at once, also for a local subscriber, so that the buffer can be limited in
 * bytes.
 *
 * <p>A publisher does not say whether it is shared, so the thread of an element decides. An element that the child's
 * thread emits outside a request is pushed by the child. Withholding demand from such a publisher would make it drop
 * elements or hold up all subscribers, so its stream always has demand and fails when its buffer is full. A publisher
 * on another thread gets its demand without the child's thread, which may be waiting for that very demand.
 *
 * <h2>Finding who holds up a shared source</h2>
 *
 * <p>A slow subscriber of its own source harms nobody, while one of a shared source can stop all others. Both have a
 * full buffer, so {@code HoldUps} reads their sources a little further and watches whether a waiting stream resumes.
 * The node cannot see subscribers that are not streams, and cannot read further when memory or the buffer is exhausted.
 * It may also end another subscriber that is slow at the same time.
 *
 * <p>If elements come from another thread, a subscriber with a full buffer fails after only 5 s in two cases: it takes
 * nothing while another stream of the same method gets nothing, or the child stays in one method.
 *
 * <h2>Server-sent events</h2>
 *
 * <p>An {@code EventSource} connects again after a response with status 200 has ended, and never after another status.
 * So a temporary failure must not set the status, and a permanent one should. A {@code Publisher} does not say when it
 * is open, and a refusal can also be its first signal. {@code ServerSentEvents} therefore holds the first comment back
 * for half a second. A refusal that takes longer ends the response with the event {@code end}.
 *
 * <h2>Durable children</h2>
 *
 * <p>An element asks for a capture of the state after the current message, and is released when that state is saved.
 * All streams of a child share the capture, and {@code ChildWriter} joins it with the write for the answer. After a
 * crash the capture never happens, and the elements are dropped.
 */
@NullMarked
package io.github.distributedsupervisor.internal.streams;

import org.jspecify.annotations.NullMarked;
