package io.github.distributedsupervisor.boot.internal.jdbc.checks;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.Pools;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/** What a database needs so that a saved row is on its disk. Some confirm a commit before they have written it. */
public final class Durability {

    private static final Logger LOGGER = LogText.logger(Durability.class);

    private Durability() {}

    /**
     * Prepares a database, and warns about settings with which it can still lose commits.
     *
     * @return the statement that must follow a commit; null when the commit is enough
     */
    public static @Nullable String prepare(DataSource dataSource, Dialect dialect, String table) {
        JdbcTemplate jdbc = Pools.queries(dataSource);
        if (dialect == Dialect.POSTGRESQL) {
            checkPostgres(jdbc, table);
        } else if (dialect == Dialect.MYSQL) {
            checkMysql(jdbc, table);
        }
        return dialect == Dialect.H2 ? ofH2(jdbc) : null;
    }

    private static @Nullable String ofH2(JdbcTemplate jdbc) {
        if (holds(jdbc, "DATABASE_PATH() IS NULL")) {
            return null; // in memory
        }
        try {
            // With a delay, H2 writes in the background, and a checkpoint does not wait for a write that has begun.
            jdbc.execute("SET WRITE_DELAY 0");
            return "CHECKPOINT SYNC"; // H2 never waits for the disk at a commit
        } catch (DataAccessException e) {
            warn(
                    "H2 does not let the application force them to the disk: "
                            + NestedExceptionUtils.getMostSpecificCause(e).getMessage(),
                    "Connect as a user with admin rights");
            return null;
        }
    }

    private static void checkPostgres(JdbcTemplate jdbc, String table) {
        if (holds(jdbc, "current_setting('fsync') = 'off'")) {
            warn("PostgreSQL does not wait for its disk", "Set fsync=on");
        }
        if (holds(jdbc, "relpersistence = 'u' FROM pg_class WHERE oid = to_regclass(?)", table)) {
            warn("PostgreSQL empties an unlogged table after a crash", "Run ALTER TABLE " + table + " SET LOGGED");
        }
    }

    /** These settings cannot be changed for one session. */
    private static void checkMysql(JdbcTemplate jdbc, String table) {
        if (holds(jdbc, "@@innodb_flush_log_at_trx_commit IN (0, 2)")) {
            warn("InnoDB does not wait for its disk at a commit", "Set innodb_flush_log_at_trx_commit=1");
        }
        if (holds(jdbc, "@@log_bin AND @@sync_binlog <> 1")) {
            warn("the binary log is not written to the disk at each commit", "Set sync_binlog=1");
        }
        if (holds(
                jdbc,
                "engine IN ('MyISAM', 'MEMORY') FROM information_schema.tables"
                        + " WHERE table_schema = COALESCE(NULLIF(?, ''), DATABASE()) AND table_name = ?",
                Objects.requireNonNullElse(Tables.schemaOf(table), ""),
                Tables.withoutSchema(table))) {
            warn("the engine of their table has no transactions", "Run ALTER TABLE " + table + " ENGINE=InnoDB");
        }
        if (fallsBackToAsynchronous(jdbc)) {
            warn(
                    "semisynchronous replication stops waiting for the replica after its timeout",
                    "Set rpl_semi_sync_master_timeout, in MySQL rpl_semi_sync_source_timeout, to 4294967295");
        }
    }

    private static boolean fallsBackToAsynchronous(JdbcTemplate jdbc) {
        Map<String, String> settings = new HashMap<>();
        try {
            jdbc.query(
                    "SHOW GLOBAL VARIABLES LIKE 'rpl_semi_sync_%'",
                    row -> {
                        settings.put(row.getString(1).replace("master", "source"), row.getString(2));
                    });
        } catch (DataAccessException e) {
            LOGGER.debug("Cannot check the replication", e);
        }
        return "ON".equals(settings.get("rpl_semi_sync_source_enabled"))
                && Double.parseDouble(settings.getOrDefault("rpl_semi_sync_source_timeout", "0")) < Integer.MAX_VALUE;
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
