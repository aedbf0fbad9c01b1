package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.NodeFacts;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Who owns and who coordinates each partition, as one node sees it.
 *
 * @param states the states of the members
 * @param offers what else decides which children the members may have
 * @param owners by the numbers of the partitions
 * @param mine the partitions that this node coordinates
 */
record Layout(
        String self,
        Map<String, NodeState> states,
        Map<String, Offer> offers,
        Map<Integer, @Nullable String> owners,
        Set<Integer> mine) {

    record Offer(NodeFacts facts, String build) {}

    static final Layout NONE = new Layout("", Map.of(), Map.of(), Map.of(), Set.of());

    /** The current layout; this one if nothing has changed. */
    Layout update(ClusterView view, Map<Integer, @Nullable String> newOwners) {
        Map<String, NodeState> newStates = new HashMap<>();
        view.members().forEach(member -> newStates.put(member, view.stateOf(member)));
        Map<String, Offer> newOffers = new HashMap<>();
        view.members()
                .forEach(member -> newOffers.put(
                        member,
                        new Offer(
                                view.factsOf(member).withoutLoad(),
                                view.builds().of(member))));
        if (self.equals(view.self())
                && states.equals(newStates)
                && offers.equals(newOffers)
                && owners.equals(newOwners)) {
            return this;
        }
        Set<Integer> newMine = new TreeSet<>();
        newOwners.forEach((partition, owner) -> {
            if (view.self().equals(view.coordinatorOf(Integer.toString(partition), owner))) {
                newMine.add(partition);
            }
        });
        return new Layout(view.self(), newStates, newOffers, newOwners, newMine);
    }

    /** The partitions with another owner than before, and those that this node has begun or ceased to coordinate. */
    List<Integer> movedSince(Layout before) {
        return owners.keySet().stream()
                .filter(partition -> !Objects.equals(owners.get(partition), before.owners.get(partition))
                        || mine.contains(partition) != before.mine.contains(partition))
                .toList();
    }

    /** Whether a read would wait for a member that is gone. */
    boolean isOrphaned(int partition) {
        String owner = owners.get(partition);
        return owner != null && !states.containsKey(owner);
    }

    /** The partitions that this node coordinates for another member, so that it does not see their changes. */
    List<Integer> notOwned() {
        return mine.stream()
                .filter(partition -> !self.equals(owners.get(partition)))
                .toList();
    }
}
