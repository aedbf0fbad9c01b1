package io.github.distributedsupervisor.boot.internal.jdbc.checks;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.SqlFailure;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.dao.DataAccessException;

/**
 * Keeps a cluster whose name nobody has chosen from beginning empty beside the children of another name. Each query
 * reads one entry of an index, so the number of rows does not matter.
 */
public final class HiddenChildren {

    private static final int MOST_NAMES = 10;

    /** The rows of the check of commits, and those that tests with a cluster of their own have left behind. */
    private static final Pattern OF_NO_APPLICATION = Pattern.compile("~.*|test-\\p{XDigit}{8}-[-\\p{XDigit}]{27}");

    private final Statements.Runner reads;
    private final Dialect dialect;
    private final Tables tables;

    /** The rows of a table that one index has. */
    private record Source(String table, String condition, String thatCount) {}

    public HiddenChildren(Statements statements, Tables tables) {
        this.reads = statements.of(ConnectionPurpose.READ);
        this.dialect = statements.dialect();
        this.tables = tables;
    }

    /**
     * Fails if the tables have children or messages only under other names. A cluster that has run under this name
     * before passes, so that no restart fails because another application has begun to share the database.
     */
    public void refuse(String name) {
        Source children = new Source(tables.child(), "1 = 1", "removed = FALSE");
        if (has(new Source(tables.group(), "1 = 1", "1 = 1"), name) || has(children, name)) {
            return;
        }
        List<Source> messages = messages();
        if (messages.stream().anyMatch(source -> has(source, name))) {
            return;
        }
        Set<String> others = new TreeSet<>();
        collect(children, others);
        messages.forEach(source -> collect(source, others));
        // another replica may have begun meanwhile, and the name of its rows is no other one
        if (!others.isEmpty() && !others.contains(name)) {
            throw new InvalidSupervisorSetupException(
                    "distributed-supervisor.cluster.name is not set, so the cluster is named '" + name
                            + "'. But the database has children or messages only under other names, which this node"
                            + " would not see: "
                            + others.stream().map(other -> "'" + other + "'").collect(Collectors.joining(", "))
                            + (others.size() == MOST_NAMES ? ", and maybe more." : "."),
                    "Set distributed-supervisor.cluster.name to one of these names to continue with its children. To"
                            + " share the database with them and begin empty, set it to a new name, such as '" + name
                            + "'.");
        }
    }

    private List<Source> messages() {
        try {
            reads.exists("SELECT 1 FROM " + tables.message() + " WHERE 1 = 0");
        } catch (DataAccessException e) {
            if (SqlFailure.of(e.getCause()).isDenied()) {
                return List.of();
            }
            throw e;
        }
        List<String> indexed = dialect == Dialect.POSTGRESQL
                ? List.of("due_at = 0", "due_at > 0", "failure IS NOT NULL")
                : List.of("1 = 1");
        return indexed.stream()
                .map(condition -> new Source(tables.message(), condition, "1 = 1"))
                .toList();
    }

    private void collect(Source source, Set<String> names) {
        Optional<String> next = first(source, "");
        while (next.isPresent() && names.size() < MOST_NAMES) {
            String name = next.get();
            if (!OF_NO_APPLICATION.matcher(name).matches() && has(source, name)) {
                names.add(name);
            }
            // for "greater than", H2 would pass all entries of the name
            next = dialect == Dialect.H2
                    ? first(source, " AND cluster_name >= ?", name + " ")
                    : first(source, " AND cluster_name > ?", name);
        }
    }

    private boolean has(Source source, String name) {
        return first(source, " AND cluster_name = ? AND " + source.thatCount(), name)
                .isPresent();
    }

    /** The order keeps the planner from searching the table itself for a name that it takes for frequent. */
    private Optional<String> first(Source source, String condition, Object... values) {
        String sql = "SELECT cluster_name FROM " + source.table() + " WHERE " + source.condition() + condition
                + " ORDER BY cluster_name, supervisor_name" + dialect.limit(1);
        return reads.query(sql, (row, number) -> row.getString(1), values).stream()
                .findFirst();
    }
}
