package io.github.distributedsupervisor.operations;

import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.SupervisorNode;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The local state of a node. It is read without asking other nodes.
 *
 * @param node the node
 * @param leaving whether the node is draining or has drained; it accepts no new children
 * @param lease whether the node may run children
 * @param children the children that run on this node, and those that run on no node and are coordinated by this one
 * @param waitingMessages how many messages wait for its children, by type
 * @param types the types of children that it can run
 * @param store whether the store has all changes
 */
public record NodeReport(
        SupervisorNode node,
        boolean leaving,
        Lease lease,
        ChildCounts children,
        Map<String, Long> waitingMessages,
        Set<String> types,
        Store store) {

    /**
     * Whether the node may run children, and how many nodes must confirm it.
     *
     * @param held false before the node has joined, and while too few other nodes confirm it; its children then handle
     *     no messages
     * @param needed how many nodes must confirm it, including this one; see {@link Quorum}
     * @param electorate the number of nodes that a majority is calculated from: the largest number that were connected
     *     at the same time, minus those that shut down gracefully
     */
    public record Lease(boolean held, int needed, int electorate) {}

    /**
     * Whether the database has all changes of the records.
     *
     * @param unsaved how many records this node still has to save; a few are normal
     * @param behindSince since when records have been waiting for longer than usual; null when there are none, or no
     *     store
     * @param problem why the store does not answer, or else why it refuses the record that has waited longest; null
     *     when it does neither
     */
    public record Store(
            long unsaved,
            @Nullable Instant behindSince,
            @Nullable String problem) {

        /** All records are saved, or there is no store. */
        public static final Store IN_STEP = new Store(0, null, null);
    }

    /** Copies the collections. */
    public NodeReport {
        waitingMessages = Map.copyOf(waitingMessages);
        types = Set.copyOf(types);
    }
}
