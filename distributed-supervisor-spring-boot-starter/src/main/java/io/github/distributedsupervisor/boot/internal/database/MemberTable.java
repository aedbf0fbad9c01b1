package io.github.distributedsupervisor.boot.internal.database;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The rows of {@code supervisor_member}, as one member sees them. Ages are measured by the clock of the database. For one
 * thread at a time.
 */
public final class MemberTable implements AutoCloseable {

    private static final int SECONDS = 3;
    private static final String OF_CLUSTER = " WHERE cluster_name = ?";
    private static final String OWN = OF_CLUSTER + " AND process_id = ?";

    private final OwnConnection connection;
    private final String table;
    private final String now;
    private final String cluster;
    private final String hazelcastName;
    private final String process = UUID.randomUUID().toString();

    /** Does not connect yet. */
    public MemberTable(Connector connector, Tables tables, String cluster, String hazelcastName) {
        this.connection = new OwnConnection(connector, SECONDS);
        this.table = tables.member();
        this.now = connector.dialect().now();
        this.cluster = cluster;
        this.hazelcastName = hazelcastName;
    }

    /** Renews the row of this member, or inserts it. */
    public void announce(String address) {
        if (!connection.write("UPDATE " + table + " SET seen_at = " + now + OWN, cluster, process)) {
            String sql = "INSERT INTO " + table + " (cluster_name, process_id, hazelcast_name, address, seen_at)"
                    + " VALUES (?, ?, ?, ?, " + now + ")";
            connection.write(sql, cluster, process, hazelcastName, address);
        }
    }

    /**
     * Deletes rows that are older than a day, and those of earlier processes at this address. Hazelcast would stop
     * searching at an address where it has met another cluster name.
     */
    public void removeOutdated(String address) {
        String sql = "DELETE FROM " + table + OF_CLUSTER + " AND process_id <> ? AND (address = ? OR seen_at < " + now
                + " - INTERVAL '1' DAY)";
        connection.write(sql, cluster, process, address);
    }

    /** The addresses of the other members that this one can join and that were seen within 20 s, youngest first. */
    public List<String> others() {
        String sql = "SELECT address FROM " + table + OF_CLUSTER + " AND process_id <> ? AND hazelcast_name = ?"
                + " AND seen_at > " + now + " - INTERVAL '20' SECOND ORDER BY seen_at DESC";
        Statements.Reader<List<String>> addresses = rows -> {
            List<String> found = new ArrayList<>();
            while (rows.next()) {
                found.add(rows.getString(1));
            }
            return found;
        };
        return connection.query(sql, addresses, cluster, process, hazelcastName);
    }

    /** Deletes the row of this member. */
    public void withdraw() {
        connection.write("DELETE FROM " + table + OWN, cluster, process);
    }

    @Override
    public void close() {
        connection.close();
    }
}
