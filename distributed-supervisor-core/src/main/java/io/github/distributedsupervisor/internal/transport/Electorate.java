package io.github.distributedsupervisor.internal.transport;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The number of nodes that a majority is calculated from: the largest number that were connected at the same time,
 * minus those that shut down gracefully. Nodes exchange their values and combine them with {@link #merge}, in any order
 * and any number of times. Each departure is subtracted only once. A node that does not know of a departure yet has a
 * number that is too high, which is safe. Immutable.
 *
 * <p>The merge works like that of a state-based replicated counter (Shapiro et al., "A comprehensive study of
 * Convergent and Commutative Replicated Data Types", 2011): the maximum of the counts, and the union of the ids that
 * were subtracted.
 *
 * @param size the number of nodes. It can be too low, even negative, until {@link #together} has counted the nodes
 * @param departed the ids of the nodes that were subtracted, with a time stamp that decides when an id is deleted
 */
public record Electorate(int size, Map<String, Long> departed) {

    private static final String ACCEPTED = "#";

    /** No nodes yet. */
    public static final Electorate NONE = new Electorate(0, Map.of());

    public Electorate {
        departed = Map.copyOf(departed);
    }

    /** Raises the size to the number of nodes that are connected now. Never lowers it. */
    public Electorate withConnected(Set<String> present) {
        return present.size() <= size
                ? this
                : atLeast((int) present.stream()
                        .filter(node -> !departed.containsKey(node))
                        .count());
    }

    /** Raises the size to the given number. Never lowers it. */
    public Electorate atLeast(int count) {
        return count > size ? new Electorate(count, departed) : this;
    }

    /** Subtracts a node that has shut down gracefully, so its children run on other nodes. */
    public Electorate left(String node, long stamp) {
        if (departed.containsKey(node)) {
            return this;
        }
        Map<String, Long> more = new HashMap<>(departed);
        more.put(node, stamp);
        return new Electorate(size - 1, more);
    }

    /** Subtracts missing nodes, because an operator has declared that they will not come back. */
    public Electorate lowered(int newSize, String decision, long stamp) {
        Electorate lowered = this;
        for (int i = size; i > newSize; i--) {
            lowered = lowered.left(decision + ACCEPTED + i, stamp);
        }
        return lowered;
    }

    /** How many missing nodes operators have subtracted recently. */
    public int acceptedLosses() {
        return (int)
                departed.keySet().stream().filter(id -> id.contains(ACCEPTED)).count();
    }

    /** Combines the value of this node with that of another. */
    public Electorate merge(Electorate other) {
        if (departed.keySet().equals(other.departed.keySet())) {
            return other.size > size ? new Electorate(other.size, departed) : this;
        }
        Map<String, Long> union = new HashMap<>(departed);
        other.departed.forEach(union::putIfAbsent);
        int mine = size - (union.size() - departed.size());
        int its = other.size - (union.size() - other.departed.size());
        return new Electorate(Math.max(mine, its), union);
    }

    /** Deletes old ids that all nodes know by now. All nodes delete them in the same order. */
    public Electorate forgetting(long before) {
        if (departed.isEmpty() || departed.values().stream().noneMatch(stamp -> stamp < before)) {
            return this;
        }
        Map<String, Long> rest = new HashMap<>(departed);
        rest.values().removeIf(stamp -> stamp < before);
        return new Electorate(size, rest);
    }
}
