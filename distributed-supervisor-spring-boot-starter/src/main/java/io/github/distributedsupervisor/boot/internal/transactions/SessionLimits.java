package io.github.distributedsupervisor.boot.internal.transactions;

import io.github.distributedsupervisor.boot.internal.store.TurnStatements;
import io.github.distributedsupervisor.internal.support.LogText;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The time limits that a turn gives to a connection of the application, which must not return to its pool with them. */
final class SessionLimits {

    private static final Logger LOGGER = LogText.logger(SessionLimits.class);

    private final TurnStatements rows;

    /** Null before the first limit, and when all are taken back. */
    private @Nullable Connection limited;

    /** Not each pool resets this limit. Null while it is unchanged. */
    private @Nullable Integer usualMillis;

    SessionLimits(TurnStatements rows) {
        this.rows = rows;
    }

    void begin(Connection connection, int idleSeconds) throws SQLException {
        limited = connection;
        rows.begin(connection, idleSeconds);
    }

    void limitAnswers(Connection connection, int seconds) throws SQLException {
        limited = connection;
        try {
            usualMillis = connection.getNetworkTimeout();
            connection.setNetworkTimeout(Runnable::run, (int) TimeUnit.SECONDS.toMillis(seconds));
        } catch (SQLException e) {
            // MariaDB's driver reports a closed connection as an error of syntax here
            throw connection.isValid(1) ? e : new SQLException("the connection is closed", "08003", e);
        }
    }

    /** Takes them back, or ends the connection. Throws nothing, and can be repeated. */
    void restore() {
        Connection connection = limited;
        limited = null;
        if (connection == null) {
            return;
        }
        try {
            rows.restore(connection);
            if (usualMillis != null) {
                connection.setNetworkTimeout(Runnable::run, usualMillis);
            }
        } catch (SQLException | RuntimeException e) {
            LOGGER.debug("The connection of a transaction is broken", e);
            abort(connection);
        }
    }

    private static void abort(Connection connection) {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException | RuntimeException e) {
            LOGGER.debug("Cannot end a connection", e);
        }
    }
}
