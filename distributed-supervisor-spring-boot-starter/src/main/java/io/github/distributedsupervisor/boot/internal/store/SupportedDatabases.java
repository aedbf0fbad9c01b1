package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.boot.internal.settings.ClusterType;
import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.support.LogText;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;

/** Tells at the start that a database is not supported. */
public final class SupportedDatabases {

    private static final Logger LOGGER = LogText.logger(SupportedDatabases.class);

    /** It calls itself PostgreSQL, but refuses a statement that both updates a table and inserts into it. */
    private static final String COCKROACH = "CockroachDB";

    private SupportedDatabases() {}

    /** Refuses a database that cannot decide which nodes run children. */
    public static Dialect requireForMode(DataSource dataSource) {
        String product = productOf(dataSource);
        return Dialect.ofProduct(product)
                .orElseThrow(() -> new InvalidSupervisorSetupException(
                        ClusterType.IS_DATABASE
                                + ", which works with PostgreSQL, MariaDB, MySQL and H2, but the database is " + product
                                + ".",
                        "Use one of these for the store, or remove distributed-supervisor.cluster.type."));
    }

    /**
     * Refuses a data source in whose transactions a turn cannot be safe.
     *
     * @param need who needs them, as the beginning of a sentence
     */
    public static void requireForTurns(String need, DataSource dataSource, Tables tables) {
        JdbcTemplate jdbc = new JdbcTemplate(dataSource);
        TransactionDialect dialect = requireForMode(dataSource).transactions().fittedTo(jdbc::query);
        dialect.requireSafeServer(need, jdbc::query, tables);
        jdbc.execute((ConnectionCallback<Boolean>) connection -> {
            dialect.requireLimits(need, connection);
            return true;
        });
    }

    /** Without the database mode, other databases get portable SQL, unless they pass for a known one. */
    public static void warnForStore(DataSource dataSource) {
        if (productOf(dataSource).equals(COCKROACH)) {
            LOGGER.warn(
                    "The store of the supervisor does not support {}. It sends statements for PostgreSQL, which may"
                            + " fail there. Use PostgreSQL, MariaDB, MySQL or H2 for the store.",
                    COCKROACH);
        }
    }

    private static String productOf(DataSource dataSource) {
        String product = FirstConnection.to(dataSource).product();
        if (Dialect.ofProduct(product).orElse(null) != Dialect.POSTGRESQL) {
            return product;
        }
        String version = new JdbcTemplate(dataSource).queryForObject("SELECT version()", String.class);
        return String.valueOf(version).startsWith(COCKROACH) ? COCKROACH : product;
    }
}
