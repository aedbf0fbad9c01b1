package io.github.distributedsupervisor.internal.records;

import java.util.Map;

/**
 * The row of one short lease. Only its process writes it.
 *
 * @param id random, of hexadecimal digits, and never used again
 * @param beat grows with each attempt to renew
 * @param endMillis for how long the beat must stand still before another process may delete the row
 * @param node the id that its process has, or would have, in the list of active nodes
 * @param member the id of its Hazelcast member, which a merge changes
 * @param wishes the entities that its process wants, each with the id of the lease that holds it
 */
public record LeaseRow(String id, long beat, long endMillis, String node, String member, Map<String, String> wishes) {

    /** So many wishes fit into a row, whatever their names. */
    public static final int MOST_WISHES = 64;

    public LeaseRow {
        wishes = Map.copyOf(wishes);
    }
}
