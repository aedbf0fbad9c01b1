package io.github.distributedsupervisor.internal.placement.decisions;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The data about a node that placement needs, in addition to its state.
 *
 * @param name its readable name
 * @param address host and port
 * @param children the approximate number of its children
 * @param types the types of children that it can run; null for all types
 * @param warmsUp whether its application is not ready yet
 */
public record NodeFacts(
        String name, String address, int children, @Nullable Set<String> types, boolean warmsUp) {

    static final NodeFacts NONE = new NodeFacts("", "", 0, null, false);

    /** Whether the node can run children of a type. An empty type stands for any type. */
    boolean runs(String type) {
        return types == null || type.isEmpty() || types.contains(type);
    }

    /** The facts that decide whether the node may have a child. */
    public NodeFacts withoutLoad() {
        return new NodeFacts(name, address, 0, types, warmsUp);
    }

    boolean isCalled(String nameOrAddress) {
        return name.equals(nameOrAddress) || address.equals(nameOrAddress);
    }
}
