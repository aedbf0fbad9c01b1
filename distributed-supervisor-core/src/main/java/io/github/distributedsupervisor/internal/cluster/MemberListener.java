package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.SupervisorNode;

/** Hears what a node learns about the others. Any thread, which may hold a lock; no method may block. */
public interface MemberListener {

    /** A node has announced another state, or runs no supervisor any more. */
    default void changed() {}

    /** A node, which may be this one, is ready. Unlike the event for users, this does not depend on the node monitoring. */
    default void joined(SupervisorNode node) {}

    /** A node that had joined has left or was lost. */
    default void left(SupervisorNode node) {}

    /** Another node has given away all its children. */
    default void emptied(String node) {}

    /** A node is no longer a member. */
    default void removed(String node) {}
}
