package io.github.distributedsupervisor.internal.placement.decisions;

import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.spi.PlacementStrategy;
import io.github.distributedsupervisor.spi.PlacementStrategy.Candidate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the nodes for children during one pass of decisions, and counts the moves that were decided so far. The other
 * coordinators see the same numbers of children and make similar decisions at the same time. So each move is counted
 * once for every coordinator. Otherwise every coordinator would move enough children to balance the cluster alone, and
 * together they would move far too many.
 */
final class Placer {

    private final ClusterView view;
    private final Set<String> ready;
    private final Map<String, Integer> loads = new HashMap<>();
    private final Map<String, Set<String>> able = new HashMap<>();

    Placer(ClusterView view) {
        this.view = view;
        this.ready = view.readyNodes();
        ready.forEach(node -> loads.put(node, view.factsOf(node).children()));
    }

    /** The node for a child; null when no node can run it now. */
    @Nullable
    String choose(StoredSpec spec, @Nullable String current) {
        if (spec.notes().suspended() && current == null) {
            return null;
        }
        Set<String> eligible = able.computeIfAbsent(spec.type(), view::nodesFor);
        NodePin pin = spec.pin();
        if (pin != null) {
            for (String node : view.nodesWith(spec.type())) {
                if (view.factsOf(node).isCalled(pin.node())) {
                    return node;
                }
            }
            if (pin.required()) {
                return null;
            }
        }
        String owner = view.ownerOf().apply(spec.name());
        boolean byPartition = view.strategy() == PartitionOwnerPlacement.INSTANCE;
        boolean ownerTakesNone =
                owner == null || !view.ready(owner) || (view.warmsUp(owner) && !eligible.contains(owner));
        if (byPartition && current != null && eligible.contains(current) && ownerTakesNone) {
            return current; // the owner may not be able to store the record of a move, or will take the child soon
        }
        return byPartition || eligible.isEmpty()
                ? Placement.choose(spec.name(), owner, eligible)
                : askStrategy(spec, owner, current, eligible);
    }

    private @Nullable String askStrategy(
            StoredSpec spec, @Nullable String owner, @Nullable String current, Set<String> eligible) {
        List<Candidate> candidates = eligible.stream()
                .map(node -> new Candidate(node, view.factsOf(node).name(), loads.getOrDefault(node, 0)))
                .toList();
        PlacementStrategy.Request request = new PlacementStrategy.Request(
                spec.name(),
                spec.type(),
                owner != null && eligible.contains(owner) ? owner : null,
                current != null && eligible.contains(current) ? current : null,
                candidates);
        @Nullable String chosen = view.strategy().choose(request); // user code
        return chosen != null && eligible.contains(chosen) ? chosen : Placement.choose(spec.name(), owner, eligible);
    }

    /** Counts a move that was decided, or a start when {@code from} is null. */
    void moved(@Nullable String from, String to) {
        if (from != null) {
            loads.computeIfPresent(from, (node, load) -> Math.max(0, load - ready.size()));
        }
        loads.computeIfPresent(to, (node, load) -> load + ready.size());
    }

    boolean anyReady() {
        return !ready.isEmpty();
    }
}
