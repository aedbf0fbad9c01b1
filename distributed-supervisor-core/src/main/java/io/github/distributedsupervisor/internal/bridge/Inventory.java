package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.operations.ChildReport;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells the console what the types of children are. The operations of a node implement this. Its methods may block. */
public interface Inventory {

    /**
     * The types of all nodes that have answered.
     *
     * @param all each type that a node knows
     * @param onDemand those whose children start with their first message
     * @param handled by the id of a node and the name of a listener, the events that the node has handled so far
     * @param complete false if a node has not answered
     */
    record Types(Set<String> all, Set<String> onDemand, Map<String, Map<String, Long>> handled, boolean complete) {}

    Types types();

    /**
     * What this node knows about the others now.
     *
     * @param silent the ids of the nodes in its cluster that have not answered within a second
     * @param missesActiveNode whether the database lists a node as active that is not in its cluster
     * @param awaitsLostNodes whether it waits for missing nodes, and an operator can end that wait
     */
    record Pulse(List<String> silent, boolean missesActiveNode, boolean awaitsLostNodes) {}

    /** Takes at most a second, also on a standby. */
    Pulse pulse();

    /** The sorted names of the permanent children that a node declares, and that do not exist. */
    List<String> missingChildren();

    /** Starts a child as a node declares it. Returns false if it exists, or no node declares it. */
    boolean startDeclared(String name);

    /** The sorted names of the children whose schedules are paused: up to 100 of each node, and none that sleeps in the database. */
    List<String> pausedChildren();

    TenantRules tenants();

    /** Whether the entity with this stored name was saved without a tenant, or messages wait for one that has none. */
    boolean lacksOwner(String name);

    /**
     * Reads the records of these children at once, without asking their hosts. Leaves out those that do not exist, and
     * throws a {@code SupervisorException} if a record is not read in time.
     */
    List<ChildReport> reports(Collection<String> names);
}
