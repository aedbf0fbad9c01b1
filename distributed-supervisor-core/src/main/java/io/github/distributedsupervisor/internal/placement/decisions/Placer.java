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
    private final Map<Origin, Set<String>> able = new HashMap<>();

    /** The children of a type that come from the same node, or from none. */
    private record Origin(String type, @Nullable String node) {}

    Placer(ClusterView view) {
        this.view = view;
        this.ready = view.readyNodes();
        ready.forEach(node -> loads.put(node, view.factsOf(node).children()));
    }

    /**
     * The node for a child that nobody asks for; null when no node can run it now.
     *
     * @param current its living host, or null
     */
    @Nullable
    String choose(StoredSpec spec, @Nullable String current) {
        return choose(spec, current, eligible(spec, current));
    }

    /** The same for a child that runs nowhere, because its host is lost or its hand-off has not arrived. */
    @Nullable
    String chooseAfter(StoredSpec spec, @Nullable String former) {
        Asker host = former == null ? null : new Asker(former, view.builds().of(former));
        return view.awaitsBuildOf(host) ? null : choose(spec, null, eligible(spec, former));
    }

    /** The same for a child that runs nowhere, and that somebody may have asked for. */
    @Nullable
    String chooseFor(StoredSpec spec, @Nullable Asker asker) {
        return choose(spec, null, view.nodesFor(spec.type(), asker));
    }

    private Set<String> eligible(StoredSpec spec, @Nullable String former) {
        return able.computeIfAbsent(
                new Origin(spec.type(), former),
                origin -> former == null ? view.nodesFor(spec.type(), null) : view.nodesAfter(spec.type(), former));
    }

    private @Nullable String choose(StoredSpec spec, @Nullable String current, Set<String> eligible) {
        if (spec.notes().suspended() && current == null) {
            return null;
        }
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
        if (current != null
                && eligible.contains(current)
                && (view.warmsUp(current) || (byPartition && takesNoneFrom(current, owner)))) {
            return current;
        }
        return byPartition || eligible.isEmpty()
                ? Placement.choose(spec.name(), owner, eligible)
                : askStrategy(spec, owner, current, eligible);
    }

    /**
     * Whether a move to a third node would be in vain. The owner may not be able to store its record, or will take the
     * child soon. An owner of another build has come with a deployment, which will move the child or the partition.
     */
    private boolean takesNoneFrom(String host, @Nullable String owner) {
        return owner == null
                || !view.serves(owner)
                || !view.builds().of(owner).equals(view.builds().of(host));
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
