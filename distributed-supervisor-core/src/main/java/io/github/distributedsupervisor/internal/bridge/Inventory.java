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

    TenantRules tenants();

    /** Whether the entity with this stored name was saved without a tenant, or messages wait for one that has none. */
    boolean lacksOwner(String name);

    /**
     * Reads the records of these children at once, without asking their hosts. Leaves out those that do not exist, and
     * throws a {@code SupervisorException} if a record is not read in time.
     */
    List<ChildReport> reports(Collection<String> names);
}
