package io.github.distributedsupervisor.boot.internal.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.core.ConnectionCallback;

/**
 * One connection with auto-commit, for one thread at a time. Each failure ends it and is thrown; the next statement
 * opens another. The database itself gives up a statement that waits for a lock. Otherwise each new connection would
 * join the waiting ones, until the database accepts no more.
 */
final class OwnConnection {

    private static final Logger LOGGER = LoggerFactory.getLogger(OwnConnection.class);
    /** Lets the database report its own time limit first. */
    private static final int MARGIN_MILLIS = 500;

    private final Connector connector;
    private final int seconds;
    private @Nullable Connection connection;
    private int usualTimeout;
    private boolean usualAutoCommit;

    OwnConnection(Connector connector, int seconds) {
        this.connector = connector;
        this.seconds = seconds;
    }

    <T> T query(String sql, Statements.Reader<T> reader, Object... values) {
        return use(open -> Statements.query(open, seconds, sql, reader, values));
    }

    /** Runs a write that may be lost in a crash of the database. Returns whether it changed a row. */
    boolean write(String sql, Object... values) {
        return use(open -> {
            long begun = System.nanoTime();
            boolean changed = Statements.write(open, seconds, sql, values);
            if (System.nanoTime() - begun >= TimeUnit.SECONDS.toNanos(seconds)) {
                // PostgreSQL reports success when the wait for a synchronous replica is cancelled
                throw new SQLException("the database has not answered within " + seconds + " s");
            }
            return changed;
        });
    }

    /**
     * Runs a write that ends with a WHERE clause, and waits for the disk. Returns whether it changed a row; false for a
     * duplicate key. PostgreSQL is not asked to cancel it, because it would then show a change that its synchronous
     * replica does not have.
     */
    boolean writeDurably(DurableWrites durability, String sql, Object... values) {
        boolean postgres = connector.dialect() == Dialect.POSTGRESQL;
        String limited = postgres ? sql + " AND set_config('lock_timeout', '" + seconds + "s', true) <> ''" : sql;
        return use(open -> {
            try {
                boolean changed = Statements.write(
                        open, postgres ? Statements.NO_CANCEL : seconds, durability.statement(limited), values);
                durability.afterCommit(open);
                return changed;
            } catch (SQLException e) {
                if (Statements.isDuplicateKey(e)) {
                    return false;
                }
                throw e;
            }
        });
    }

    private <T> T use(ConnectionCallback<T> action) {
        try {
            return action.doInConnection(connection == null ? open() : connection);
        } catch (SQLException | RuntimeException e) {
            end(false);
            throw new DataAccessResourceFailureException(e.getMessage(), e);
        }
    }

    private Connection open() throws SQLException {
        Connection opened = connector.connect(seconds);
        connection = opened;
        usualTimeout = opened.getNetworkTimeout();
        usualAutoCommit = opened.getAutoCommit();
        opened.setNetworkTimeout(Runnable::run, seconds * 1_000 + MARGIN_MILLIS);
        opened.setAutoCommit(true);
        // with a higher level, the beats of two nodes would fail each other; InnoDB lets them wait
        if (connector.dialect() != Dialect.MYSQL
                && opened.getTransactionIsolation() != Connection.TRANSACTION_READ_COMMITTED) {
            opened.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        }
        return opened;
    }

    void close() {
        end(true);
    }

    /** If it came from a pool, the pool gets it back as it was, or does not lend it again. */
    private void end(boolean intact) {
        Connection ending = connection;
        connection = null;
        if (ending == null) {
            return;
        }
        try (ending) {
            if (intact) {
                ending.setAutoCommit(usualAutoCommit);
                ending.setNetworkTimeout(Runnable::run, usualTimeout);
            } else {
                ending.abort(Runnable::run);
            }
        } catch (SQLException | RuntimeException e) {
            LOGGER.debug("Cannot close a connection", e);
        }
    }
}
