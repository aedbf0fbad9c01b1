package io.github.distributedsupervisor.boot.internal.jdbc.schema;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.Pools;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * Adds a column on H2. It copies the table, drops the original and renames the copy, and holds no lock across these
 * steps. A second node that changes or creates the table meanwhile would leave the rows in a copy.
 */
final class H2Upgrade {

    private H2Upgrade() {}

    /** The lock is a row of the members' table that is never committed. DDL commits, so it needs a second connection. */
    static void runAlone(DataSource dataSource, Tables tables, String statement) throws SQLException {
        try (Connection lock = dataSource.getConnection()) {
            boolean usual = lock.getAutoCommit();
            lock.setAutoCommit(false);
            try {
                Sql.execute(
                        lock,
                        "INSERT INTO " + tables.member() + " (cluster_name, process_id, hazelcast_name, address,"
                                + " seen_at) VALUES ('~upgrade', '~', '~', '~', CURRENT_TIMESTAMP)");
                Ddl.run(dataSource, Dialect.H2, statement);
            } finally {
                lock.rollback();
                lock.setAutoCommit(usual);
            }
        }
    }

    /** Whether a table that seems to be missing exists as such a copy. */
    static boolean isUnderWay(DataSource dataSource, String table) {
        String sql = "SELECT 1 FROM INFORMATION_SCHEMA.TABLES WHERE POSITION(UPPER(?) IN UPPER(TABLE_NAME)) = 1";
        return !Pools.queries(dataSource)
                .queryForList(sql, table.substring(table.lastIndexOf('.') + 1) + "_COPY_")
                .isEmpty();
    }
}
