package io.github.distributedsupervisor.boot.internal.jdbc.checks;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.FirstConnection;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Pools;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.TransactionDialect;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SetUpRules;
import javax.sql.DataSource;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;

/** Tells at the start that a database is not supported. */
public final class SupportedDatabases {

    /** It calls itself PostgreSQL, but refuses a statement that both updates a table and inserts into it. */
    private static final String COCKROACH = "CockroachDB";

    private SupportedDatabases() {}

    /** Refuses a database that cannot decide which nodes run children. */
    public static Dialect requireForMode(DataSource dataSource) {
        String product = productOf(dataSource);
        return Dialect.ofProduct(product)
                .orElseThrow(() -> new InvalidSupervisorSetupException(
                        "The supervisor keeps its children in PostgreSQL, MariaDB, MySQL or H2, but the database is "
                                + product + ".",
                        "Declare a DataSource for one of these, with @Bean(name = \"" + Pools.STORE_BEAN
                                + "\", defaultCandidate = false). If children are stored already, copy their rows there"
                                + " (docs/operations/upgrading.md)." + SetUpRules.OR_MEMORY));
    }

    /**
     * Refuses a data source in whose transactions a turn cannot be safe.
     *
     * @param need who needs them, as the beginning of a sentence
     */
    public static void requireForTurns(String need, DataSource dataSource, Tables tables) {
        JdbcTemplate jdbc = Pools.queries(dataSource);
        TransactionDialect dialect = requireForMode(dataSource).transactions().fittedTo(jdbc::query);
        dialect.requireSafeServer(need, jdbc::query, tables);
        jdbc.execute((ConnectionCallback<Boolean>) connection -> {
            dialect.requireLimits(need, connection);
            return true;
        });
    }

    private static String productOf(DataSource dataSource) {
        String product = FirstConnection.to(dataSource).product();
        if (Dialect.ofProduct(product).orElse(null) != Dialect.POSTGRESQL) {
            return product;
        }
        String version = Pools.queries(dataSource).queryForObject("SELECT version()", String.class);
        return String.valueOf(version).startsWith(COCKROACH) ? COCKROACH : product;
    }
}
