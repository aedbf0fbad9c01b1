package io.github.distributedsupervisor.boot.internal.jdbc.rows;

import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import java.util.List;

/**
 * A condition without which a statement changes no row.
 *
 * @param from a FROM clause that selects one row while the condition holds
 * @param values its parameters
 */
record Fence(String from, List<Object> values) {

    /** The list of active nodes has this one. Not with LIKE, because an address may contain a percent sign. */
    static Fence listing(Tables tables, Owner owner, String node) {
        return new Fence(
                " FROM " + tables.group() + " g WHERE g.cluster_name = ? AND g.supervisor_name = ?"
                        + " AND POSITION(? IN CONCAT(' ', g.nodes, ' ')) > 0",
                List.of(owner.key(), " " + node + " "));
    }

    Fence and(String condition, Object value) {
        return new Fence(from + " AND " + condition, List.of(values, value));
    }

    String condition() {
        return "EXISTS (SELECT 1" + from + ")";
    }
}
