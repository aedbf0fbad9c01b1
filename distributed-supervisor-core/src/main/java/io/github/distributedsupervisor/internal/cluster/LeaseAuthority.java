package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import java.util.Set;

/** Tells whether this node may run children, and confirms the leases of other nodes. Any thread. */
public interface LeaseAuthority {

    /** Whether this node may take part at all. Otherwise it appears to all as {@link NodeState#ABSENT}. */
    default boolean isAdmitted() {
        return true;
    }

    /** Whether other nodes must decide for this one, which then appears as {@link NodeState#HANGING}. */
    default boolean isHindered() {
        return false;
    }

    Lease lease();

    boolean holds();

    default ShortLeases shortLeases() {
        return ShortLeases.NONE;
    }

    /** Whether the Hazelcast member of this node still runs. */
    boolean memberRuns();

    /** Whether this node had a lease and has lost it. */
    boolean isCutOff();

    /** Whether this node has ever had a lease. */
    boolean wasConfirmed();

    /**
     * Decides whether this node confirms the lease of another node.
     *
     * @param state the state that the other node has announced
     * @param members all members of the cluster
     */
    boolean confirm(String node, NodeState state, Set<String> members);

    /** When another node last asked this one to confirm its lease, as a sign of life; now when it never did. */
    long heardMillis(String node);
}
