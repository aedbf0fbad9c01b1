package io.github.distributedsupervisor.boot.internal.jdbc.rows;

import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.internal.records.Group;
import java.util.List;

/**
 * A condition without which a statement changes no row.
 *
 * @param from a FROM clause that selects one row while the condition holds
 * @param values its parameters
 */
record Fence(String from, List<Object> values) {

    /** Not with LIKE, because an address may contain a percent sign. */
    static final String LISTS = "POSITION(? IN CONCAT(' ', g.nodes, ' ')) > 0";

    /** The list of active nodes has its mark, whichever nodes it names. */
    static Fence marked(Tables tables, Owner owner) {
        return new Fence(
                " FROM " + tables.group() + " g WHERE g.cluster_name = ? AND g.supervisor_name = ?"
                        + " AND POSITION(? IN g.nodes) = 1",
                List.of(owner.key(), Group.MARK));
    }

    /** It also names this node. */
    Fence listing(String node) {
        return and(LISTS, wordOf(node));
    }

    /** The parameter of {@link #LISTS}. */
    static String wordOf(String node) {
        return " " + node + " ";
    }

    Fence and(String condition, Object value) {
        return new Fence(from + " AND " + condition, List.of(values, value));
    }

    String condition() {
        return "EXISTS (SELECT 1" + from + ")";
    }
}
