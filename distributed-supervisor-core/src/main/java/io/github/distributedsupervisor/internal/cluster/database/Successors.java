package io.github.distributedsupervisor.internal.cluster.database;

import java.util.Set;

/** Lets a process know for certain that an earlier one has ended, so that it need not wait for the outage tolerance. */
public interface Successors {

    /** Knows of no other process. */
    Successors NONE = node -> false;

    /** Whether this listed node has certainly ended. May block. */
    boolean isDead(String node);

    /** Called once, before this node can be listed. May block. */
    default void begin(String self) {}

    /** Whether this node has stopped normally, so that only a backup of the database lists it. May block. */
    default boolean hasLeft(String node) {
        return false;
    }

    /**
     * Called when this node will never renew a lease again.
     *
     * @param listed whether the list may still name it
     */
    default void end(boolean listed) {}

    /**
     * Whether these listed nodes cannot agree on a lease. One dead node is enough, unless it has left the list: the others then
     * have a later one.
     */
    default boolean cannotAgree(Set<String> nodes) {
        return nodes.stream().allMatch(this::isDead) || nodes.stream().anyMatch(node -> isDead(node) && !hasLeft(node));
    }
}
