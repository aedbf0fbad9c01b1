package io.github.distributedsupervisor.boot.internal.database;

import static io.github.distributedsupervisor.boot.internal.database.Statements.NO_CANCEL;

import io.github.distributedsupervisor.internal.group.BatchStore;
import io.github.distributedsupervisor.internal.group.FencedStore;
import io.github.distributedsupervisor.internal.group.FencedStore.Version;
import io.github.distributedsupervisor.spi.ChildStore;
import io.github.distributedsupervisor.spi.StoredChild;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Changes the rows of children only while the list has this node. Each statement checks that itself and commits by
 * itself, so a paused process holds no lock.
 */
final class JdbcFencedStore implements FencedStore, BatchStore {

    private static final int SECONDS = 10;
    private static final int SECONDS_FOR_ALL = 30;
    private static final String CHILD = Owner.WHERE + " AND child_name = ?";
    private static final String COLUMNS = "child_type, phase, removed, incarnation, revision, updated_at, content";

    private final ChildStore reads;
    private final LentConnections connections;
    private final DurableWrites durability;
    private final String table;
    private final Owner owner;
    private final String node;
    /** Selects the list if it has the node. Not with LIKE, because an address may contain a percent sign. */
    private final String fromList;

    private final List<Object> fence;
    private final SharedSaves shared;

    JdbcFencedStore(
            ChildStore reads,
            LentConnections connections,
            DurableWrites durability,
            Tables tables,
            Owner owner,
            String node) {
        this.reads = reads;
        this.connections = connections;
        this.durability = durability;
        this.table = tables.child();
        this.owner = owner;
        this.node = node;
        this.fromList = " FROM " + tables.group() + " g WHERE g.cluster_name = ? AND g.supervisor_name = ?"
                + " AND POSITION(? IN CONCAT(' ', g.nodes, ' ')) > 0";
        this.fence = List.of(owner.cluster(), owner.supervisor(), " " + node + " ");
        this.shared =
                new SharedSaves(connections, durability, table, owner, "EXISTS (SELECT 1" + fromList + ")", fence);
    }

    private enum Outcome {
        SAVED,
        NOT_LISTED,
        INSERTED_BY_ANOTHER
    }

    @Override
    public Set<String> names() {
        return reads.names();
    }

    @Override
    public Map<String, byte[]> load(Collection<String> names) {
        return reads.load(names);
    }

    @Override
    public Map<String, Version> versions() {
        String sql = "SELECT child_name, incarnation, revision, removed FROM " + table + Owner.WHERE;
        return connections.withAutoCommit(
                SECONDS_FOR_ALL,
                connection -> Statements.query(
                        connection, NO_CANCEL, sql, JdbcFencedStore::versionsIn, owner.cluster(), owner.supervisor()));
    }

    private static Map<String, Version> versionsIn(ResultSet rows) throws SQLException {
        Map<String, Version> versions = new HashMap<>();
        while (rows.next()) {
            versions.put(rows.getString(1), new Version(rows.getLong(2), rows.getLong(3), rows.getBoolean(4)));
        }
        return versions;
    }

    @Override
    public void save(StoredChild child) {
        Outcome outcome = connections.withAutoCommit(SECONDS, connection -> {
            Outcome first = saveOnce(connection, child);
            Outcome last = first == Outcome.INSERTED_BY_ANOTHER ? saveOnce(connection, child) : first;
            durability.afterCommit(connection);
            return last;
        });
        if (outcome != Outcome.SAVED) {
            throw new IllegalStateException(
                    outcome == Outcome.NOT_LISTED
                            ? "the database has refused the save, because it does not list the node " + node
                                    + " as active"
                            : "another save has changed the row at the same time");
        }
    }

    private Outcome saveOnce(Connection connection, StoredChild child) throws SQLException {
        List<Object> key = List.of(owner.cluster(), owner.supervisor(), child.name());
        List<Object> version = List.of(child.incarnation(), child.incarnation(), child.revision());
        List<Object> row = List.of(
                child.type(),
                child.phase(),
                child.removed(),
                child.incarnation(),
                child.revision(),
                Timestamp.from(Instant.now()),
                child.content());
        String update = "UPDATE " + table + " SET " + COLUMNS.replace(",", " = ?,") + " = ?" + CHILD
                + " AND (incarnation < ? OR (incarnation = ? AND revision <= ?)) AND EXISTS (SELECT 1" + fromList + ")";
        if (Statements.write(connection, NO_CANCEL, durability.statement(update), all(row, key, version, fence))) {
            return Outcome.SAVED;
        }
        String newer = "SELECT 1 FROM " + table + CHILD + " AND (incarnation > ? OR (incarnation = ? AND revision > ?))"
                + " AND EXISTS (SELECT 1" + fromList + ")";
        if (Statements.query(connection, NO_CANCEL, newer, ResultSet::next, all(key, version, fence))) {
            return Outcome.SAVED;
        }
        String insert = "INSERT INTO " + table + " (" + COLUMNS + ", cluster_name, supervisor_name, child_name)"
                + " SELECT ?, ?, ?, ?, ?, ?, ?, ?, ?, ?" + fromList;
        try {
            return Statements.write(connection, NO_CANCEL, durability.statement(insert), all(row, key, fence))
                    ? Outcome.SAVED
                    : Outcome.NOT_LISTED;
        } catch (SQLException e) {
            if (Statements.isDuplicateKey(e)) {
                return Outcome.INSERTED_BY_ANOTHER;
            }
            throw e;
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
        String sql = "DELETE FROM " + table + CHILD + " AND removed = ? AND EXISTS (SELECT 1" + fromList + ")";
        Object[] values = all(List.of(owner.cluster(), owner.supervisor(), name, true), fence);
        connections.withAutoCommit(SECONDS, connection -> Statements.write(connection, NO_CANCEL, sql, values));
    }

    private static Object[] all(List<?>... parts) {
        return Stream.of(parts).flatMap(List::stream).toArray();
    }
}
