package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.boot.internal.database.DurableWrites;
import io.github.distributedsupervisor.boot.internal.database.SharedSaves;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/** What a database needs so that a saved row is on its disk. Some confirm a commit before they have written it. */
public enum Durability implements DurableWrites {

    /** The commit is enough, or nothing more can be done. */
    COMMIT,

    /** The commit is enough. */
    MYSQL,

    /** Waits for the disk also with {@code synchronous_commit = off}. Only the transaction of the write is affected. */
    POSTGRESQL {
        @Override
        public String statement(String write) {
            return write + " RETURNING CASE WHEN current_setting('synchronous_commit') = 'off'"
                    + " THEN set_config('synchronous_commit', 'on', true) END";
        }
    },

    /** H2 never waits for the disk at a commit. */
    H2_FILE {
        @Override
        public void afterCommit(Connection connection) throws SQLException {
            try (Statement statement = connection.createStatement()) {
                statement.execute("CHECKPOINT SYNC");
            }
        }
    };

    private static final Logger LOGGER = LoggerFactory.getLogger(Durability.class);

    @Override
    public String statement(String write) {
        return write;
    }

    @Override
    public void afterCommit(Connection connection) throws SQLException {}

    @Override
    public SharedSaves.Dialect dialect() {
        return switch (this) {
            case POSTGRESQL -> SharedSaves.Dialect.POSTGRESQL;
            case MYSQL -> SharedSaves.Dialect.MYSQL;
            case COMMIT, H2_FILE -> SharedSaves.Dialect.NONE;
        };
    }

    /** Prepares a database, and warns about settings with which it can still lose commits. */
    public static Durability prepare(DataSource dataSource, String table) {
        JdbcTemplate jdbc = new JdbcTemplate(dataSource);
        return switch (FirstConnection.to(dataSource).product()) {
            case "H2" -> ofH2(jdbc);
            case "PostgreSQL" -> ofPostgres(jdbc, table);
            case "MariaDB", "MySQL" -> ofMysql(jdbc, table);
            default -> COMMIT;
        };
    }

    private static Durability ofH2(JdbcTemplate jdbc) {
        if (holds(jdbc, "DATABASE_PATH() IS NULL")) {
            return COMMIT; // in memory
        }
        try {
            // With a delay, H2 writes in the background, and a checkpoint does not wait for a write that has begun.
            jdbc.execute("SET WRITE_DELAY 0");
            return H2_FILE;
        } catch (DataAccessException e) {
            warn(
                    "H2 does not let the application force them to the disk: "
                            + NestedExceptionUtils.getMostSpecificCause(e).getMessage(),
                    "Connect as a user with admin rights");
            return COMMIT;
        }
    }

    private static Durability ofPostgres(JdbcTemplate jdbc, String table) {
        if (holds(jdbc, "current_setting('fsync') = 'off'")) {
            warn("PostgreSQL does not wait for its disk", "Set fsync=on");
        }
        if (holds(jdbc, "relpersistence = 'u' FROM pg_class WHERE oid = to_regclass(?)", table)) {
            warn("PostgreSQL empties an unlogged table after a crash", "Run ALTER TABLE " + table + " SET LOGGED");
        }
        return POSTGRESQL;
    }

    /** These settings cannot be changed for one session. */
    private static Durability ofMysql(JdbcTemplate jdbc, String table) {
        if (holds(jdbc, "@@innodb_flush_log_at_trx_commit IN (0, 2)")) {
            warn("InnoDB does not wait for its disk at a commit", "Set innodb_flush_log_at_trx_commit=1");
        }
        if (holds(jdbc, "@@log_bin AND @@sync_binlog <> 1")) {
            warn("the binary log is not written to the disk at each commit", "Set sync_binlog=1");
        }
        int dot = table.lastIndexOf('.');
        if (holds(
                jdbc,
                "engine IN ('MyISAM', 'MEMORY') FROM information_schema.tables"
                        + " WHERE table_schema = COALESCE(NULLIF(?, ''), DATABASE()) AND table_name = ?",
                table.substring(0, Math.max(0, dot)),
                table.substring(dot + 1))) {
            warn("the engine of their table has no transactions", "Run ALTER TABLE " + table + " ENGINE=InnoDB");
        }
        return MYSQL;
    }

    /** False when the condition cannot be checked, because other products use the names and drivers of these. */
    private static boolean holds(JdbcTemplate jdbc, String condition, Object... parameters) {
        try {
            List<?> results = jdbc.queryForList("SELECT " + condition, Boolean.class, parameters);
            return results.contains(true);
        } catch (DataAccessException e) {
            LOGGER.debug("Cannot check whether {}", condition, e);
            return false;
        }
    }

    private static void warn(String cause, String action) {
        LOGGER.warn(
                "Children and checkpoints that count as STORED can be lost when the database or its machine crashes,"
                        + " because {}. {}.",
                cause,
                action);
    }
}
