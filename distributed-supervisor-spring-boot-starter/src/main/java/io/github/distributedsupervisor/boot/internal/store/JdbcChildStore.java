package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.boot.internal.database.Owner;
import io.github.distributedsupervisor.boot.internal.database.SharedSaves;
import io.github.distributedsupervisor.internal.group.BatchStore;
import io.github.distributedsupervisor.spi.StoredChild;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.ConnectionCallback;

/**
 * Stores each child in a row. Uses only SQL that every database understands, and what {@link Durability} and {@link
 * SharedSaves} add.
 */
public final class JdbcChildStore implements BatchStore {

    private static final String OWNER = " WHERE cluster_name = ? AND supervisor_name = ?";
    /**
     * The time limit for an answer of the database. After this time the supervisor does not wait any more, so the
     * connection must become free.
     */
    private static final int SECONDS = 10;

    private static final int SECONDS_FOR_ALL_NAMES = 30;
    private static final String CHILD = OWNER + " AND child_name = ?";

    private final StoreConnections connections;
    private final Durability durability;
    private final String table;
    private final String cluster;
    private final String supervisor;
    private final SharedSaves shared;

    public JdbcChildStore(
            StoreConnections connections, Durability durability, String table, String cluster, String supervisor) {
        this.connections = connections;
        this.durability = durability;
        this.table = table;
        this.cluster = cluster;
        this.supervisor = supervisor;
        this.shared = new SharedSaves(connections, durability, table, new Owner(cluster, supervisor));
    }

    @Override
    public Set<String> names() {
        return inTransaction(SECONDS_FOR_ALL_NAMES, connection -> {
            Set<String> names = new HashSet<>();
            try (PreparedStatement select = prepare(connection, "SELECT child_name FROM " + table + OWNER);
                    ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    names.add(rows.getString(1));
                }
            }
            return names;
        });
    }

    @Override
    public Map<String, byte[]> load(Collection<String> names) {
        if (names.isEmpty()) {
            return Map.of();
        }
        String marks = String.join(", ", Collections.nCopies(names.size(), "?"));
        String sql = "SELECT child_name, content FROM " + table + OWNER + " AND child_name IN (" + marks + ")";
        return inTransaction(connection -> {
            Map<String, byte[]> contents = new HashMap<>();
            try (PreparedStatement select = prepare(connection, sql, names.toArray());
                    ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    contents.put(rows.getString(1), rows.getBytes(2));
                }
            }
            return contents;
        });
    }

    @Override
    public void save(StoredChild child) {
        try {
            saveOnce(child);
        } catch (DuplicateKeyException e) {
            saveOnce(child); // another save has inserted the row in the meantime, so it can be updated now
        }
    }

    private void saveOnce(StoredChild child) {
        connections.use(SECONDS, connection -> {
            if (!update(connection, child)) {
                commit(connection); // MySQL and MariaDB lock the place of a missing row, so two inserts could deadlock
                if (!isNewerThere(connection, child)) {
                    insert(connection, child);
                }
            }
            commit(connection);
            durability.afterCommit(connection);
            return true;
        });
    }

    /** Updates the row. Returns false when there is no row or when it is newer. */
    private boolean update(Connection connection, StoredChild child) throws SQLException {
        String sql = "UPDATE " + table + " SET child_type = ?, phase = ?, removed = ?, incarnation = ?, revision = ?,"
                + " updated_at = ?, content = ?" + CHILD
                + " AND (incarnation < ? OR (incarnation = ? AND revision <= ?))";
        try (PreparedStatement update = connection.prepareStatement(durability.statement(sql))) {
            int next = describe(update, child, 1);
            next = set(update, next, cluster, supervisor, child.name());
            set(update, next, child.incarnation(), child.incarnation(), child.revision());
            return update.execute() ? update.getResultSet().next() : update.getUpdateCount() > 0;
        }
    }

    /**
     * Returns whether the row is newer. If an older row was inserted after the update, this returns false. Then the
     * insert fails, and the next update finds the row.
     */
    private boolean isNewerThere(Connection connection, StoredChild child) throws SQLException {
        String sql = "SELECT revision FROM " + table + CHILD
                + " AND (incarnation > ? OR (incarnation = ? AND revision > ?))";
        Object[] parameters = {child.name(), child.incarnation(), child.incarnation(), child.revision()};
        try (PreparedStatement select = prepare(connection, sql, parameters);
                ResultSet rows = select.executeQuery()) {
            return rows.next();
        }
    }

    private void insert(Connection connection, StoredChild child) throws SQLException {
        String sql =
                "INSERT INTO " + table + " (child_type, phase, removed, incarnation, revision, updated_at, content,"
                        + " cluster_name, supervisor_name, child_name) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
        try (PreparedStatement insert = connection.prepareStatement(durability.statement(sql))) {
            int next = describe(insert, child, 1);
            set(insert, next, cluster, supervisor, child.name());
            insert.execute();
        }
    }

    @Override
    public boolean savesTogether() {
        return shared.isPossible();
    }

    @Override
    public boolean saveAll(List<StoredChild> children) {
        return shared.save(children);
    }

    @Override
    public void forget(String name) {
        inTransaction(connection -> {
            String sql = "DELETE FROM " + table + CHILD + " AND removed = ?";
            try (PreparedStatement delete = prepare(connection, sql, name, true)) {
                return delete.executeUpdate() > 0;
            }
        });
    }

    private <T> T inTransaction(ConnectionCallback<T> action) {
        return inTransaction(SECONDS, action);
    }

    private <T> T inTransaction(int seconds, ConnectionCallback<T> action) {
        return connections.use(seconds, connection -> {
            T done = action.doInConnection(connection);
            commit(connection);
            return done;
        });
    }

    /** A pool may be configured without auto-commit. */
    private static void commit(Connection connection) throws SQLException {
        if (!connection.getAutoCommit()) {
            connection.commit();
        }
    }

    private static int describe(PreparedStatement statement, StoredChild child, int first) throws SQLException {
        int next = set(statement, first, child.type(), child.phase(), child.removed(), child.incarnation());
        next = set(statement, next, child.revision(), Timestamp.from(Instant.now()));
        statement.setBytes(next, child.content());
        return next + 1;
    }

    /** Prepares a statement. Its first two parameters are the cluster and the supervisor. */
    private PreparedStatement prepare(Connection connection, String sql, Object... parameters) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        try {
            List<Object> all = new ArrayList<>(List.of(cluster, supervisor));
            Collections.addAll(all, parameters);
            set(statement, 1, all.toArray());
            return statement;
        } catch (SQLException e) {
            statement.close();
            throw e;
        }
    }

    private static int set(PreparedStatement statement, int first, Object... parameters) throws SQLException {
        int next = first;
        for (Object parameter : parameters) {
            statement.setObject(next++, parameter);
        }
        return next;
    }
}
