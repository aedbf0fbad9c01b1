package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.operations.NodeReport;
import io.github.distributedsupervisor.operations.NodeRole;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What operators and callers learn about the right of this node to run children. Any thread. */
public interface AuthorityStatus {

    /** Why no children start now; null when nothing is missing. */
    @Nullable
    String shortage();

    /** Throws an exception when this node knows nothing about the children, because it is a standby. */
    default void requireAccess() {}

    /** Whether this node needs other nodes to confirm it, and too few do. */
    default boolean lacksMajority() {
        return false;
    }

    /** Whether the database lists other nodes that run, and none of them is in the cluster of this one. */
    default boolean missesActiveNodes() {
        return false;
    }

    /** Whether the database lists this node, and also a node that is not in its cluster. */
    default boolean missesListedPeer() {
        return false;
    }

    /** Whether this node waits for missing nodes that give no sign of life, and {@link #acceptLosses} would end that wait. */
    default boolean awaitsLostNodes() {
        return false;
    }

    /** Declares that the missing nodes will not come back. Returns how many they were. */
    int acceptLosses();

    NodeReport.Lease report();

    default Optional<NodeRole> role() {
        return Optional.empty();
    }
}
