package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.ChildSpec;
import java.util.Collection;
import java.util.Set;

/** Changes what a running node declares. The operations of a node implement this. Those of the test kit do not. */
public interface Redeclaration {

    /**
     * Replaces the declarations, as a restart of this node with them would. Starts no child, and does not block.
     *
     * @param withheldTypes the registered types that this node no longer offers to run. Their children move to nodes that do
     */
    void redeclare(Collection<ChildSpec> specs, Set<String> withheldTypes);
}
