package io.github.distributedsupervisor.internal.placement.decisions;

import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.operations.PlacementExplanation.Reason;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Explains the placement of a child: where it should run, why, and where it would run if a node were lost. Uses the
 * same {@link Placer} as the real decisions.
 *
 * @param belongs the node that should run the child; null when no node can
 * @param reason why it should run there
 * @param ifLost for each node that accepts children, the node that would run the child without it; null when no node
 *     could
 */
public record WhatIf(@Nullable String belongs, Reason reason, Map<String, @Nullable String> ifLost) {

    /**
     * Explains the placement of one child.
     *
     * @param host the node that runs it now, or null
     * @param replicas the members that have a replica of the name's partition, in the order in which they would become
     *     its owner
     */
    public static WhatIf of(StoredSpec spec, @Nullable String host, ClusterView view, List<String> replicas) {
        String belongs = new Placer(view).choose(spec, host);
        Map<String, @Nullable String> ifLost = new LinkedHashMap<>();
        for (String node : view.readyNodes()) {
            ClusterView rest = view.without(node, name -> replicas);
            ifLost.put(
                    node,
                    node.equals(host) ? new Placer(rest).chooseAfter(spec, host) : new Placer(rest).choose(spec, host));
        }
        return new WhatIf(belongs, reason(spec, belongs, view), ifLost);
    }

    private static Reason reason(StoredSpec spec, @Nullable String belongs, ClusterView view) {
        if (belongs == null) {
            boolean unknown =
                    !view.readyNodes().isEmpty() && view.nodesFor(spec.type()).isEmpty();
            return unknown ? Reason.TYPE_NOWHERE : Reason.NOWHERE;
        }
        if (spec.pin() != null && view.factsOf(belongs).isCalled(spec.pin().node())) {
            return Reason.PINNED;
        }
        if (view.strategy() != PartitionOwnerPlacement.INSTANCE) {
            return Reason.STRATEGY;
        }
        String owner = view.ownerOf().apply(spec.name());
        if (belongs.equals(owner)) {
            return Reason.PARTITION_OWNER;
        }
        if (owner == null || !view.serves(owner)) {
            return Reason.DEPUTY;
        }
        return view.factsOf(owner).runs(spec.type()) ? Reason.BUILD_ELSEWHERE : Reason.TYPE_ELSEWHERE;
    }
}
