package io.github.distributedsupervisor.internal.cluster.majority;

import java.util.HashSet;
import java.util.Set;

/**
 * Remembers the nodes that were connected when a quorum last confirmed this node. If so many of them are missing now
 * that they could be a quorum by themselves, they may have continued without this node, and its data may be outdated.
 * Not thread-safe.
 */
final class LastQuorum {

    private final Set<String> nodes = new HashSet<>();
    private Set<String> members = Set.of();
    /** How many of the nodes have come back with a new id. Both of their ids are in the set. */
    private int returned;
    /** Whether this node has got a new id since then. */
    private boolean moved;

    /** When this node sent the request that the last quorum has answered. */
    private long askedNanos;

    LastQuorum(long nowNanos) {
        this.askedNanos = nowNanos;
    }

    /** Ignores late answers to an earlier request, because they may come from fewer nodes. */
    void confirmed(Set<String> present, long newAskedNanos) {
        if (newAskedNanos - askedNanos >= 0) {
            askedNanos = newAskedNanos;
            reset(present);
        }
    }

    /** Replaces the nodes of the last quorum. */
    void reset(Set<String> present) {
        nodes.clear();
        nodes.addAll(present);
        returned = 0;
        moved = false;
    }

    void moved() {
        moved = true;
    }

    void sees(Set<String> all) {
        members = all;
    }

    /** Called for a node that a quorum has confirmed before. It counts as a missing node that has come back. */
    void met(String node) {
        if (members.contains(node) && nodes.add(node)) {
            returned++;
        }
    }

    /** Removes a node that has shut down gracefully, because it runs no children. */
    void left(String node) {
        nodes.remove(node);
    }

    int size() {
        return nodes.size() - returned;
    }

    /** How many of the nodes are missing now. */
    int missing() {
        int gone = 0;
        for (String node : nodes) {
            gone += members.contains(node) ? 0 : 1;
        }
        return gone - returned - (moved ? 1 : 0);
    }

    /**
     * Whether the missing nodes could be a quorum that has continued without this node.
     *
     * @param needed how many nodes are a quorum
     */
    boolean mayGoOnWithoutThis(int needed) {
        return 2 * needed > size() && missing() >= needed;
    }
}
