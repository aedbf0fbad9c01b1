package io.github.distributedsupervisor.operations;

import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a child runs on its node, and where it would run if a node were lost. The answer comes from the function
 * that also places the children.
 *
 * @param name the child
 * @param node the node it runs on; null when it is not running
 * @param belongs the node it should run on; null when no node can run it. When this differs from {@code node}, the
 *     child is about to move, or it does not run because it is asleep or in quarantine
 * @param reason why it should run there
 * @param pin its preferred or required node, or null
 * @param coordinator the node that decides where it runs; null when there is none
 * @param ifLost for each node that accepts children: where the child would run if that node were lost
 */
public record PlacementExplanation(
        String name,
        @Nullable SupervisorNode node,
        @Nullable SupervisorNode belongs,
        Reason reason,
        @Nullable NodePin pin,
        @Nullable SupervisorNode coordinator,
        List<Loss> ifLost) {

    /** Copies the list. */
    public PlacementExplanation {
        ifLost = List.copyOf(ifLost);
    }

    /** Why a child should run on a node. */
    public enum Reason {
        /** It is the preferred or required node of the child. */
        PINNED,
        /** The node owns the Hazelcast partition of the child's name. */
        PARTITION_OWNER,
        /** The {@link PlacementStrategy} chose it. */
        STRATEGY,
        /**
         * The owner of the partition accepts no children now. A hash of the child's name chose this node among those
         * that do.
         */
        DEPUTY,
        /**
         * The owner of the partition cannot run the type of the child. A hash of the child's name chose this node among
         * those that can.
         */
        TYPE_ELSEWHERE,
        /** The owner of the partition has another build of the application than the child's host or the traffic. */
        BUILD_ELSEWHERE,
        /** No node that accepts children can run the type of the child. */
        TYPE_NOWHERE,
        /** No node can run the child now: none accepts children, or its required node is not available. */
        NOWHERE
    }

    /**
     * Where a child would run if a node were lost. After that, Hazelcast may distribute its partitions again, which
     * moves some children once more.
     *
     * @param lost the lost node
     * @param then the node that would run the child; null when no node could
     * @param moves whether the child would move
     */
    public record Loss(SupervisorNode lost, @Nullable SupervisorNode then, boolean moves) {}
}
