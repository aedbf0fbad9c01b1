package io.github.distributedsupervisor.boot.internal.database;

import io.github.distributedsupervisor.spi.StoredChild;
import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves several children with one statement that commits by itself. It inserts each row, or replaces it unless it is
 * newer. All nodes lock rows in the order of their names, so two such statements do not deadlock.
 */
public final class SharedSaves {

    private static final Logger LOGGER = LoggerFactory.getLogger(SharedSaves.class);
    private static final int SECONDS = 10;
    /** A row that somebody else has locked must not hold up the others for long. */
    private static final int CANCEL_SECONDS = 2;

    private static final List<String> COLUMNS =
            List.of("child_name", "child_type", "phase", "removed", "content", "revision", "incarnation");

    private final LentConnections connections;
    private final DurableWrites durability;
    private final String table;
    private final Owner owner;
    private final String fence;
    private final List<Object> fenceValues;

    /** How a database says "insert or update" for several rows. */
    public enum Dialect {
        POSTGRESQL,
        MYSQL,
        /** Each record is saved alone. */
        NONE
    }

    /** For the modes without a list of nodes. */
    public SharedSaves(LentConnections connections, DurableWrites durability, String table, Owner owner) {
        this(connections, durability, table, owner, "1 = 1", List.of());
    }

    /** Takes a condition without which the statement changes nothing. */
    SharedSaves(
            LentConnections connections,
            DurableWrites durability,
            String table,
            Owner owner,
            String fence,
            List<Object> fenceValues) {
        this.connections = connections;
        this.durability = durability;
        this.table = table;
        this.owner = owner;
        this.fence = fence;
        this.fenceValues = fenceValues;
    }

    public boolean isPossible() {
        return durability.dialect() != Dialect.NONE;
    }

    /** See {@link BatchStore#saveAll}. A statement that changes no row may have been fenced, so it counts as failed. */
    public boolean save(List<StoredChild> children) {
        List<StoredChild> sorted = children.stream()
                .sorted(Comparator.comparing(StoredChild::name))
                .toList();
        return isPossible()
                && connections.withAutoCommit(SECONDS, connection -> {
                    try {
                        boolean changed = write(connection, sorted);
                        durability.afterCommit(connection);
                        return changed;
                    } catch (SQLException e) {
                        LOGGER.debug("Cannot save {} children together; each is saved alone", sorted.size(), e);
                        return false;
                    }
                });
    }

    private boolean write(Connection connection, List<StoredChild> children) throws SQLException {
        Timestamp now = Timestamp.from(Instant.now());
        List<Object> values = new ArrayList<>(List.of(owner.cluster(), owner.supervisor(), now));
        boolean postgres = durability.dialect() == Dialect.POSTGRESQL;
        String rows = postgres ? asArrays(connection, children, values) : asUnion(children, values);
        values.addAll(fenceValues);
        String sql =
                "INSERT INTO " + table + (postgres ? " AS c" : "") + " (cluster_name, supervisor_name, updated_at, "
                        + each("#") + ") SELECT ?, ?, ?, " + each("new_#") + " FROM " + rows + " WHERE " + fence;
        if (postgres) {
            sql += " ON CONFLICT (cluster_name, supervisor_name, child_name) DO UPDATE"
                    + " SET updated_at = excluded.updated_at, " + eachButName("# = excluded.#")
                    + " WHERE (c.incarnation, c.revision) <= (excluded.incarnation, excluded.revision)";
        } else {
            // An assignment sees the earlier ones. The condition stays true after them, as the incarnation comes last.
            String notOlder = "(incarnation, revision) <= (new_incarnation, new_revision)";
            sql += " ON DUPLICATE KEY UPDATE updated_at = IF(" + notOlder + ", ?, updated_at), "
                    + eachButName("# = IF(" + notOlder + ", new_#, #)");
            values.add(now);
        }
        return Statements.write(connection, CANCEL_SECONDS, durability.statement(sql), values.toArray());
    }

    /** One array for each column, so that the statement is the same for any number of rows. */
    private static String asArrays(Connection connection, List<StoredChild> children, List<Object> values)
            throws SQLException {
        values.add(arrayOf(connection, "text", children, StoredChild::name, String[]::new));
        values.add(arrayOf(connection, "text", children, StoredChild::type, String[]::new));
        values.add(arrayOf(connection, "text", children, StoredChild::phase, String[]::new));
        values.add(arrayOf(connection, "bool", children, StoredChild::removed, Boolean[]::new));
        values.add(arrayOf(connection, "bytea", children, StoredChild::content, byte[][]::new));
        values.add(arrayOf(connection, "int8", children, StoredChild::revision, Long[]::new));
        values.add(arrayOf(connection, "int8", children, StoredChild::incarnation, Long[]::new));
        return "unnest(?, ?, ?, ?, ?, ?, ?) AS n (" + each("new_#") + ")";
    }

    private static <T> Array arrayOf(
            Connection connection,
            String type,
            List<StoredChild> children,
            Function<StoredChild, T> column,
            IntFunction<T[]> array)
            throws SQLException {
        return connection.createArrayOf(type, children.stream().map(column).toArray(array));
    }

    private static String asUnion(List<StoredChild> children, List<Object> values) {
        for (StoredChild child : children) {
            Collections.addAll(values, child.name(), child.type(), child.phase(), child.removed(), child.content());
            Collections.addAll(values, child.revision(), child.incarnation());
        }
        String row = "SELECT " + each("? AS new_#").replace("? AS new_content", "CAST(? AS BINARY) AS new_content");
        return "(" + String.join(" UNION ALL ", Collections.nCopies(children.size(), row)) + ") n";
    }

    /** Repeats a text for each column, whose name takes the place of {@code #}. */
    private static String each(String text) {
        return COLUMNS.stream().map(column -> text.replace("#", column)).collect(Collectors.joining(", "));
    }

    private static String eachButName(String text) {
        return COLUMNS.stream().skip(1).map(column -> text.replace("#", column)).collect(Collectors.joining(", "));
    }
}
