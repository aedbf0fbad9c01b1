package io.github.distributedsupervisor.internal.cluster;

/**
 * What a probe must know about one supervisor of this node.
 *
 * @param memberEnded whether its Hazelcast member has ended, which is for good
 * @param hasEntitiesOrWorkers false if all its types are jobs and listeners
 * @param lacksMajority whether it has no database, and too few nodes confirm it
 * @param missesActiveNodes whether it needs an active node for some calls, and the database lists other nodes that run, but
 *     none of them is in its cluster. A standby runs entities by itself, except beside nodes of 0.7.0
 * @param otherMembers how many other members its cluster has, without clients
 */
public record NodeCondition(
        boolean memberEnded,
        boolean hasEntitiesOrWorkers,
        boolean lacksMajority,
        boolean missesActiveNodes,
        int otherMembers) {

    /** The operations of a node implement this. Those of a client and of the test kit do not. */
    public interface Source {

        /** Does not block, and asks neither the database nor another node. */
        NodeCondition condition();

        /** See {@link ShortLeases#longestPauseMillis}. */
        long longestPauseMillis();
    }
}
