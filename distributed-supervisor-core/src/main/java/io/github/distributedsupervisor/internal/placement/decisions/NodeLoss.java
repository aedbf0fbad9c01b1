package io.github.distributedsupervisor.internal.placement.decisions;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Decides where the children of a node would run if the node were lost. Asks the {@link Reconciler}, once for each node
 * that would coordinate some of them.
 */
public final class NodeLoss {

    private NodeLoss() {}

    /**
     * The new nodes of the children, by name. A child that would run nowhere is missing.
     *
     * @param lost the node
     * @param children the records of its children
     * @param view the cluster with the node
     * @param replicas for a name, the members that have a replica of its partition, in the order in which they would
     *     become its owner
     */
    public static Map<String, String> newNodes(
            String lost,
            List<ChildRecord> children,
            ClusterView view,
            Function<String, List<String>> replicas,
            long now) {
        ClusterView rest = view.without(lost, replicas);
        Map<String, List<ChildRecord>> byCoordinator = new HashMap<>();
        for (ChildRecord child : children) {
            String owner = rest.ownerOf().apply(child.name());
            String coordinator = rest.coordinatorOf(child.name(), owner);
            if (coordinator != null) {
                byCoordinator
                        .computeIfAbsent(coordinator, node -> new ArrayList<>())
                        .add(child);
            }
        }
        Map<String, String> nodes = new HashMap<>();
        ReconcileInput.Limits noMoves = new ReconcileInput.Limits(0, 0, 0, 0, 0, 0);
        for (List<ChildRecord> coordinated : byCoordinator.values()) {
            ReconcileInput input = new ReconcileInput(
                    rest, coordinated, List.of(), List.of(), Set.of(), Set.of(), now, noMoves, PoisonSuspects.NONE);
            for (Action action : Reconciler.decide(input)) {
                if (action instanceof Action.Assign assign) {
                    nodes.put(assign.name(), assign.node());
                }
            }
        }
        return nodes;
    }
}
