package io.github.distributedsupervisor.internal.records;

import java.util.List;
import java.util.Set;

/**
 * Is asked before records that the map lacks are loaded from the store. A node that cannot reach the store may run a
 * child whose row is outdated. That node must write the record again, or the child would start a second time.
 */
public interface Hosts {

    /** For a comparison that loads nothing, or whose rows are never outdated. */
    Hosts NONE = names -> Set.of();

    /** Returns those of the children that a node runs. Blocks, and throws an exception if a node does not answer. */
    Set<String> running(List<String> names) throws Exception;
}
