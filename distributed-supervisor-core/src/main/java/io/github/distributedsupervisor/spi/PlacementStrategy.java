package io.github.distributedsupervisor.spi;

import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.internal.placement.decisions.LeastLoadedPlacement;
import io.github.distributedsupervisor.internal.placement.decisions.PartitionOwnerPlacement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the node for each child. It is called when a child starts, when its node has died, and repeatedly while it
 * runs. If it returns another node than the current one, the child moves. So return the current node unless another one
 * is clearly better; otherwise children move back and forth.
 *
 * <p>An implementation must be a pure function of its request: it has no state, does not block and uses no clock. All
 * nodes must use the same strategy. If it returns no candidate, the owner of the partition is used. If it throws an
 * exception or does not return within half a second, a running child stays where it is, and for any other child the
 * owner of the partition is used. The {@link NodePin} of a child takes precedence over the strategy.
 */
@FunctionalInterface
public interface PlacementStrategy {

    /**
     * Chooses a node.
     *
     * @param request the child and the candidates
     * @return the id of one of the candidates
     */
    String choose(Request request);

    /**
     * Chooses the node that owns the Hazelcast partition of the child's name. This saves one network hop for each
     * message. It is the default.
     *
     * @return the strategy
     */
    static PlacementStrategy partitionOwner() {
        return PartitionOwnerPlacement.INSTANCE;
    }

    /**
     * Chooses the node with the fewest children. A running child moves only if its node has clearly more than its
     * share. The counts are a few seconds old, so the balance is approximate.
     *
     * @return the strategy
     */
    static PlacementStrategy leastLoaded() {
        return LeastLoadedPlacement.INSTANCE;
    }

    /**
     * The child to place and the candidates.
     *
     * @param name the child's name
     * @param type its type
     * @param owner the candidate that owns the partition of the name; null when the owner is not a candidate
     * @param current the candidate that the child runs on; null when it runs on none of them
     * @param candidates the nodes of one build that accept children of this type, ordered by id, at least one
     */
    record Request(
            String name,
            String type,
            @Nullable String owner,
            @Nullable String current,
            List<Candidate> candidates) {}

    /**
     * A node that accepts children.
     *
     * @param id its id
     * @param name its name
     * @param children the approximate number of its children
     */
    record Candidate(String id, String name, int children) {}
}
