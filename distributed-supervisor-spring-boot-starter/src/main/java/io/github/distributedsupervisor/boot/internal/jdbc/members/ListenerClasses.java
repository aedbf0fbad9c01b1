package io.github.distributedsupervisor.boot.internal.jdbc.members;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/**
 * The classes whose durable listeners a node of the cluster has had within thirty days. They are further rows of
 * {@code supervisor_member}, with the cluster in {@code hazelcast_name} and the class in {@code address}. They outlast
 * their nodes, and their cluster name hides them from all other statements.
 */
public final class ListenerClasses {

    private static final int SECONDS = 3;
    private static final int LONGEST_NAME = 300;

    private final Statements.Runner runner;
    private final String table;
    private final Dialect dialect;
    private final String cluster;
    private final String key;
    private final String oldest;

    /** Does not connect yet. */
    public ListenerClasses(Statements statements, Tables tables, Owner owner) {
        this.runner = statements.of(ConnectionPurpose.SWEEP, SECONDS);
        this.table = tables.member();
        this.dialect = statements.dialect();
        this.cluster = owner.cluster();
        this.key = "~listener classes " + owner.supervisor();
        this.oldest = dialect.now() + " - INTERVAL '30' DAY";
    }

    /** Whether a row can hold this name. */
    public static boolean fits(String className) {
        return className.length() <= LONGEST_NAME;
    }

    /** Returns their names, that with the latest renewal first. */
    public List<String> read() {
        String sql = "SELECT address FROM " + table + " WHERE cluster_name = ? AND hazelcast_name = ? AND seen_at > "
                + oldest + " ORDER BY seen_at DESC";
        return runner.query(sql, (row, number) -> row.getString(1), key, cluster);
    }

    /** Notes that this node has these classes now, and deletes the rows that are too old. */
    public void renew(List<String> classNames) {
        for (String className : classNames) {
            String id = UUID.nameUUIDFromBytes((cluster + "\n" + className).getBytes(StandardCharsets.UTF_8))
                    .toString();
            String update = "UPDATE " + table + " SET seen_at = " + dialect.now()
                    + " WHERE cluster_name = ? AND process_id = ?";
            if (!runner.touch(update, key, id)) {
                String insert = "INSERT INTO " + table + " (cluster_name, process_id, hazelcast_name, address, seen_at)"
                        + " VALUES (?, ?, ?, ?, " + dialect.now() + ")"
                        + dialect.unlessPresent("cluster_name, process_id");
                runner.write(insert, key, id, cluster, className);
            }
        }
        runner.touch("DELETE FROM " + table + " WHERE cluster_name = ? AND seen_at < " + oldest, key);
    }
}
