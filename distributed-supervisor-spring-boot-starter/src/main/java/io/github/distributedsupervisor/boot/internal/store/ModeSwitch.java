package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.group.Group;
import io.github.distributedsupervisor.internal.support.LogText;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/** Looks at the start for what nodes with the other type of cluster have left in the database. */
public final class ModeSwitch {

    private static final Logger LOGGER = LogText.logger(ModeSwitch.class);

    private final JdbcTemplate jdbc;
    private final Statements statements;
    private final Tables tables;
    private final Owner owner;

    public ModeSwitch(DataSource dataSource, Statements statements, Tables tables, Owner owner) {
        this.jdbc = new JdbcTemplate(dataSource);
        this.statements = statements;
        this.tables = tables;
        this.owner = owner;
    }

    /**
     * For a node that ignores the list: refuses to run beside listed nodes. Deletes an empty list, which would let the
     * next node in the database mode take over at once, beside this one.
     */
    public void refuseListedNodes() {
        List<String> lists;
        try {
            lists = mayHaveLists() ? lists() : List.of();
        } catch (DataAccessException e) {
            if (!(e.getMostSpecificCause() instanceof SQLException cause)
                    || !String.valueOf(cause.getSQLState()).startsWith("42")) {
                throw e;
            }
            LOGGER.debug("The table {} belongs to another schema or user", Tables.GROUP, e);
            return;
        }
        if (lists.contains(Group.MARK)) {
            refuseMarkedList();
        }
        if (lists.contains("")) {
            statements
                    .of(Purpose.WRITE)
                    .write("DELETE FROM " + tables.group() + Owner.WHERE + " AND nodes = ?", owner.key(), "");
            lists = lists();
        }
        if (!lists.isEmpty() && !lists.contains("")) {
            throw new InvalidSupervisorSetupException(
                    "The table '" + tables.group() + "' lists active nodes of the supervisor '" + owner.supervisor()
                            + "' in the cluster '" + owner.cluster() + "': " + lists.get(0) + ". They have"
                            + " distributed-supervisor.cluster.type=database and this node has not, so it would run all"
                            + " children a second time.",
                    "Set distributed-supervisor.cluster.type=database here too. To switch the mode off, stop all those"
                            + " nodes first; the last one empties the list. If they have crashed, run: DELETE FROM "
                            + tables.group() + whereOwn());
        }
    }

    /** For a node with its records in memory, which would ignore the children that only the table has. */
    public void refuseMarkedList() {
        if (lists().stream().anyMatch(list -> list.startsWith(Group.MARK))) {
            throw new InvalidSupervisorSetupException(
                    "The supervisor '" + owner.supervisor() + "' of the cluster '" + owner.cluster()
                            + "' uses distributed-supervisor.cluster.records=database, and this node does not have that setting.",
                    "Set it here too, with cluster.type=database. To go back to records in memory, make sure that all children fit into the heap, stop all nodes, and run: UPDATE "
                            + tables.group() + " SET nodes = " + literal(statements.emptyText()) + whereOwn());
        }
    }

    private String whereOwn() {
        return " WHERE cluster_name = " + literal(owner.cluster()) + " AND supervisor_name = "
                + literal(owner.supervisor());
    }

    /** Asks the catalog first, because databases and drivers log a failed query as an error. */
    private boolean mayHaveLists() {
        return statements.dialect() != null
                && statements
                        .of(Purpose.READ)
                        .exists("SELECT 1 FROM INFORMATION_SCHEMA.TABLES WHERE LOWER(TABLE_NAME) = ?", Tables.GROUP);
    }

    private List<String> lists() {
        String sql = "SELECT nodes FROM " + tables.group() + Owner.WHERE;
        return jdbc.query(sql, (row, number) -> statements.textIn(row, 1), owner.cluster(), owner.supervisor());
    }

    /** For the first node in the database mode: warns when the children were stored under another cluster name. */
    public void warnOfChildrenLeftUnder(String earlierName) {
        if (!earlierName.equals(owner.cluster())
                && lists().isEmpty()
                && !hasChildren(owner.cluster())
                && hasChildren(earlierName)) {
            LOGGER.warn(
                    "The table '{}' has children of the supervisor '{}' under the cluster name '{}', which this"
                            + " application has without cluster.type=database. They are not taken over, because"
                            + " distributed-supervisor.cluster.name is '{}'. To continue with them, set it to the"
                            + " earlier name.",
                    tables.child(),
                    owner.supervisor(),
                    earlierName,
                    owner.cluster());
        }
    }

    private boolean hasChildren(String cluster) {
        String sql = "SELECT 1 FROM " + tables.child() + Owner.WHERE
                + Objects.requireNonNull(statements.dialect()).limit(1);
        return !jdbc.queryForList(sql, cluster, owner.supervisor()).isEmpty();
    }

    private static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
