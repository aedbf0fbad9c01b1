package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.boot.internal.jdbc.TurnStatements;
import io.github.distributedsupervisor.internal.support.LogText;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The time limits that a turn gives to a connection of the application, which must not return to its pool with them. */
final class SessionLimits {

    private static final Logger LOGGER = LogText.logger(SessionLimits.class);

    /** Lets a server that answers cancel the statement first, which keeps the connection. */
    private static final long CANCEL_SECONDS = 3;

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

    /** Makes the timeout of a transaction hold on a silent connection, where a cancellation has no effect. */
    void enforce(Connection connection, int timeoutSeconds) throws SQLException {
        long seconds = timeoutSeconds + CANCEL_SECONDS;
        int usual = connection.getNetworkTimeout();
        if (usual == 0 || usual > TimeUnit.SECONDS.toMillis(seconds)) {
            limitAnswers(connection, seconds);
        }
    }

    void limitAnswers(Connection connection, long seconds) throws SQLException {
        limited = connection;
        try {
            if (usualMillis == null) {
                usualMillis = connection.getNetworkTimeout();
            }
            int millis = (int) Math.min(Integer.MAX_VALUE, TimeUnit.SECONDS.toMillis(seconds));
            connection.setNetworkTimeout(Runnable::run, millis);
        } catch (SQLException e) {
            // MariaDB's driver reports a closed connection as an error of syntax here
            throw connection.isValid(1) ? e : new SQLException("the connection is closed", "08003", e);
        }
    }

    void unlimitAnswers(Connection connection) throws SQLException {
        if (usualMillis != null) {
            connection.setNetworkTimeout(Runnable::run, usualMillis);
            usualMillis = null;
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
            unlimitAnswers(connection);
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
