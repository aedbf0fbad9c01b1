package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import io.github.distributedsupervisor.boot.internal.jdbc.sql.SqlFailure;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SetUpRules;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.springframework.core.NestedExceptionUtils;

/** Reaches the database of the store while the application starts. */
public final class FirstConnection {

    /** The error code of H2 when processes open a file at the same moment. H2 itself has waited before. */
    private static final int OPENED_BY_OTHERS = 8_000;

    private static final int ATTEMPTS = 5;

    /** Other nodes give their idle connections back within this many seconds. */
    private static final int ATTEMPTS_WHEN_FULL = 10;

    static final String WHEN_FULL =
            "Raise the connection limit of the database, or lower spring.datasource.hikari.maximum-pool-size or distributed-supervisor.store.max-connections. A rolling update needs connections for one more node.";

    private FirstConnection() {}

    /** What a database says about itself; empty where it says nothing. */
    public record Database(String product, String url) {}

    public static Database to(DataSource dataSource) {
        for (int attempt = 1; ; attempt++) {
            try (Connection connection = Pools.borrow(dataSource)) {
                return new Database(
                        Objects.requireNonNullElse(connection.getMetaData().getDatabaseProductName(), ""),
                        Objects.requireNonNullElse(connection.getMetaData().getURL(), ""));
            } catch (SQLException e) {
                boolean full = SqlFailure.of(e) == SqlFailure.SERVER_FULL;
                if (full && attempt < ATTEMPTS_WHEN_FULL) {
                    LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
                } else if (e.getErrorCode() != OPENED_BY_OTHERS || attempt >= ATTEMPTS) {
                    throw new InvalidSupervisorSetupException(
                            "The database that is to keep the children cannot be reached: "
                                    + Objects.requireNonNullElse(
                                            NestedExceptionUtils.getMostSpecificCause(e)
                                                    .getMessage(),
                                            e.toString()),
                            full ? WHEN_FULL : "Start the database, or correct spring.datasource.*.",
                            e);
                }
            } catch (IllegalStateException e) {
                throw new InvalidSupervisorSetupException(
                        "The DataSource that is to keep the children gives no connection at the start: "
                                + e.getMessage(),
                        "Give a routing DataSource a default target, or declare one for the supervisor with @Bean(name = \""
                                + Pools.STORE_BEAN + "\", defaultCandidate = false)."
                                + SetUpRules.OR_MEMORY,
                        e);
            }
        }
    }
}
