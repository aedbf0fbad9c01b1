package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.Pools;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Asks the database whether a transaction of the application has written.
 *
 * @param writesBefore what some databases must be asked when the transaction begins
 */
public record WriteProbe(@Nullable Long writesBefore) {

    /** For a transaction whose connection was not at hand when it began. */
    public static final WriteProbe LATE = new WriteProbe(null);

    /** Whether {@link #LATE} would take each transaction for one that has written. Borrows a connection. */
    public static boolean mustComeFirst(DataSource source) throws SQLException {
        try (Connection connection = Pools.borrow(source)) {
            return atBeginning(connection).writesBefore() != null;
        }
    }

    public static WriteProbe atBeginning(Connection connection) throws SQLException {
        Dialect dialect = Dialect.of(connection).orElse(null);
        return new WriteProbe(dialect == null ? null : dialect.transactions().writesSoFar(connection));
    }

    /** True when the database cannot tell. */
    public boolean hasWritten(Connection connection) throws SQLException {
        Dialect dialect = Dialect.of(connection).orElse(null);
        return dialect == null || dialect.transactions().hasWritten(connection, writesBefore);
    }
}
