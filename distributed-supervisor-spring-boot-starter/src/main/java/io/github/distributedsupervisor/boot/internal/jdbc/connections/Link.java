package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.PostgresSettings;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.internal.support.LogText;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.jdbc.support.JdbcUtils;

/** One connection with auto-commit, for one thread at a time. A borrowed one goes back to its pool as it came. */
public final class Link {

    private static final Logger LOGGER = LogText.logger(Link.class);
    private static final int UNKNOWN = -1;

    /** MySQL cannot limit the wait for a row for one statement only. Its proxies keep such settings apart for each client. */
    private static final String LIMIT_LOCKS =
            "SET SESSION lock_wait_timeout = %d, SESSION innodb_lock_wait_timeout = %d";

    public final Connection connection;
    final boolean borrowed;

    /** Whether its session on PostgreSQL keeps the settings that a write needs. */
    final boolean isSetForWrites;

    final long openedNanos = System.nanoTime();
    long idleSinceNanos = openedNanos;

    /** The user that the application's pool had at the login, and when that was last compared. */
    @Nullable
    String userOfPool;

    long comparedNanos = openedNanos;

    private final boolean usualAutoCommit;
    private final int usualTimeout;
    private @Nullable String usualLockLimits;

    /** Closes the connection if it cannot be prepared. */
    public Link(Connection connection, boolean borrowed, Dialect dialect) throws SQLException {
        this.connection = connection;
        this.borrowed = borrowed;
        try {
            this.usualTimeout = timeoutOf(connection);
            this.usualAutoCommit = connection.getAutoCommit();
            if (dialect == Dialect.MYSQL) {
                // The driver may skip a change to what it takes for the current mode, although the server or an
                // initial statement has chosen the other. A real change also commits a transaction that these began.
                limitAnswers(ConnectionPurpose.READ.seconds * 1_000);
                connection.setAutoCommit(false);
            }
            connection.setAutoCommit(true);
            if (dialect == Dialect.MYSQL) {
                limitLocks();
            }
            this.isSetForWrites = dialect == Dialect.POSTGRESQL && !borrowed && setForWrites();
        } catch (SQLException | RuntimeException e) {
            JdbcUtils.closeConnection(connection);
            throw e;
        }
    }

    private static int timeoutOf(Connection connection) {
        try {
            return connection.getNetworkTimeout();
        } catch (SQLException | AbstractMethodError e) {
            return UNKNOWN;
        }
    }

    private boolean setForWrites() throws SQLException {
        limitAnswers(ConnectionPurpose.READ.seconds * 1_000);
        return PostgresSettings.setForSession(connection, ConnectionPurpose.WRITE.seconds);
    }

    private void limitLocks() throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet usual = statement.executeQuery("SELECT @@lock_wait_timeout, @@innodb_lock_wait_timeout")) {
            usual.next();
            usualLockLimits = String.format(Locale.ROOT, LIMIT_LOCKS, usual.getLong(1), usual.getLong(2));
        }
        execute(String.format(Locale.ROOT, LIMIT_LOCKS, Sql.LOCK_SECONDS, Sql.LOCK_SECONDS));
    }

    /** Without this limit, it takes many minutes until the operating system notices that a server is gone. */
    public void limitAnswers(int millis) {
        try {
            if (usualTimeout != UNKNOWN) {
                connection.setNetworkTimeout(Runnable::run, millis);
            }
        } catch (SQLException e) {
            LOGGER.trace("No limit for answers of the database", e);
        }
    }

    public void execute(String sql) throws SQLException {
        Sql.execute(connection, sql);
    }

    /** Makes sure that no pool lends this connection again. */
    void abort() {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException | RuntimeException | AbstractMethodError e) {
            LOGGER.debug("Cannot end a connection", e);
        }
    }

    public void close() {
        try {
            if (borrowed) {
                if (usualLockLimits != null) {
                    execute(usualLockLimits);
                }
                connection.setAutoCommit(usualAutoCommit);
                limitAnswers(usualTimeout);
            }
        } catch (SQLException e) {
            abort();
        } finally {
            JdbcUtils.closeConnection(connection);
        }
    }
}
