package io.github.distributedsupervisor.boot.internal.jdbc.sql;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Refuses the set-ups of MySQL and MariaDB in which transactional turns and durable messages cannot be safe.
 *
 * @param need who needs them, as the beginning of a sentence
 */
record MysqlRequirements(String need, TransactionDialect.Lookup server) {

    /** Unlike a query, this leaves out what a server does not have. */
    private static final String SETTINGS =
            "SHOW VARIABLES WHERE Variable_name IN ('version', 'wsrep_on', 'group_replication_single_primary_mode',"
                    + " 'auto_increment_increment', 'log_bin', 'binlog_format', 'transaction_isolation', 'tx_isolation')";

    private static final Pattern UNSUPPORTED = Pattern.compile("(?i)^(5\\.|10\\.[0-5]\\..*MariaDB)|TiDB|Vitess");

    static boolean supports(String version) {
        return !UNSUPPORTED.matcher(version).find();
    }

    void check(Tables tables) {
        checkSettings(server.pairs(Sql.of(SETTINGS)));
        List.of(tables.child(), tables.group(), tables.message(), tables.receipt())
                .forEach(this::checkEngine);
        String collation = inCatalog("column_name, COALESCE(collation_name, 'binary')", "columns", tables.message())
                .getOrDefault("receiver", "");
        if (collation.endsWith("_ci")) {
            throw refusal(
                    "the column receiver of the table '" + tables.message()
                            + "' ignores case, so 'cart:a' would get the messages of 'cart:A'",
                    "Run ALTER TABLE " + tables.message() + " CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_bin");
        }
    }

    private void checkSettings(Map<String, String> settings) {
        String version = settings.getOrDefault("version", "");
        if (!supports(version)) {
            throw refusal(
                    "the server is " + version + ", whose locks and ids follow other rules",
                    "Use MySQL 8 or MariaDB 10.6, or a later version");
        }
        requireOneWriter(settings, "wsrep_on", "OFF");
        requireOneWriter(settings, "group_replication_single_primary_mode", "ON");
        requireOneWriter(settings, "auto_increment_increment", "1");
        if ("ON".equals(settings.get("log_bin")) && "STATEMENT".equals(settings.get("binlog_format"))) {
            throw refusal(
                    "binlog_format is STATEMENT, so a replica would miss states and messages", "Set binlog_format=ROW");
        }
        if (settings.containsValue("READ-UNCOMMITTED")) {
            throw refusal(
                    "the connections have the isolation level READ UNCOMMITTED, so a message could arrive although its sender rolls back",
                    "Give the pool and the server READ COMMITTED or REPEATABLE READ");
        }
    }

    private void requireOneWriter(Map<String, String> settings, String name, String safe) {
        String value = settings.getOrDefault(name, safe);
        if (!value.equals(safe)) {
            throw refusal(
                    name + "=" + value
                            + " means that several servers may write. They share neither their locks nor the order of their ids",
                    "Use one primary, with " + name + "=" + safe);
        }
    }

    private void checkEngine(String table) {
        for (String engine : inCatalog("table_name, COALESCE(engine, table_type)", "tables", table)
                .values()) {
            if (!engine.equalsIgnoreCase("InnoDB")) {
                throw refusal(
                        "the table '" + table + "' has the engine " + engine
                                + ", so it need not commit together with the application's SQL",
                        "Run ALTER TABLE " + table + " ENGINE=InnoDB");
            }
        }
    }

    private Map<String, String> inCatalog(String columns, String view, String table) {
        return server.pairs(MysqlDialect.inCatalog(columns, view, table));
    }

    private InvalidSupervisorSetupException refusal(String cause, String action) {
        return new InvalidSupervisorSetupException(need + ", but " + cause + ".", action + ".");
    }
}
