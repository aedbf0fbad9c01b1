/**
 * Brings the messages of topics to their subscribers on all nodes. Knows nothing of Hazelcast, whose own topics would share
 * its event threads among all subscribers, and drop messages without telling them.
 *
 * <h2>Within a node</h2>
 *
 * <p>A topic exists only on the nodes where it has subscribers. They share one {@code Backlog}, in which each {@code
 * Reader} has a position. So a message is stored once, and a reader takes many with one lock. All backlogs share one limit, and
 * the readers that are furthest behind lose their messages first.
 *
 * <h2>Between nodes</h2>
 *
 * <p>Each node has a {@code Peer} for each other one, and sends it frames: the changes of its own subscriptions, and the
 * messages that the other node wants. One frame is under way at a time, so frames keep their order, and messages gather
 * meanwhile. Nothing is repeated. After a failure, a new <i>session</i> begins with the whole list of subscriptions, and late
 * frames of the old one are refused. A node gets all messages until its first list has arrived, so a node that has just
 * started can publish at once.
 *
 * <p>A topic has a new number each time it gets its first subscriber on a node, and messages carry that number. Otherwise
 * a subscriber could get an old message that was meant for its predecessor, without those that were published in between.
 *
 * <p>A child that moves would have its messages in two lines. So its stop waits a second for the old ones, and then puts a mark
 * behind them.
 *
 * <h2>Who notices a gap</h2>
 *
 * <ul>
 *   <li>A frame has failed: its sender says so in the first frame of its next session.
 *   <li>A queue has overflowed, or a commit is unknown: a mark takes the place of the messages.
 *   <li>A node is lost: it has left the cluster without a farewell, which follows its last message.
 *   <li>A node is silent: a node with subscribers sends a frame each second, and gives up after ten.
 *   <li>Two sides have merged: the reply to a list says whether its receiver has published something without the sender.
 * </ul>
 *
 * <p>A frame travels as a signal of streams that a node of 0.7.0 does not know. Such a node refuses the first one, and gets no
 * more.
 */
@NullMarked
package io.github.distributedsupervisor.internal.topics;

import org.jspecify.annotations.NullMarked;
