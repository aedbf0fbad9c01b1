package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.boot.internal.Debugger;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.support.LogText;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The time limits that a turn gives to a connection of the application, which must not return to its pool with them. */
final class SessionLimits {

    private static final Logger LOGGER = LogText.logger(SessionLimits.class);

    /** Lets a server that answers cancel the statement first, which keeps the connection. */
    private static final long CANCEL_SECONDS = 3;

    /** How long a transaction without a timeout may be idle, and how long the node waits for the answer to a commit. */
    private static final int USUAL_SECONDS = 10;

    /** A job may wait for another system in its transaction, as long as a listener may. */
    private static final int JOB_SECONDS = 300;

    /** How long the node waits for the answer to its first statement, which a pooler may hold back. */
    private static final int BEGIN_SECONDS = 30;

    final int idleSeconds;

    private final TurnStatements rows;
    private final int timeoutSeconds;

    /** Null before the first limit, and when all are taken back. */
    private @Nullable Connection limited;

    /** Not each pool resets this limit. Null while it is unchanged. */
    private @Nullable Integer usualMillis;

    /** @param timeoutSeconds of the transaction; not positive for none */
    SessionLimits(TurnStatements rows, int timeoutSeconds, @Nullable Child owner) {
        int usual = owner instanceof DurableListener.Target listener
                ? (int) listener.idleLimit().toSeconds()
                : owner instanceof TransactionalJob ? JOB_SECONDS : USUAL_SECONDS;
        this.rows = rows;
        this.timeoutSeconds = timeoutSeconds;
        this.idleSeconds = timeoutSeconds > 0
                ? timeoutSeconds
                : (int) Debugger.allowFor(Duration.ofSeconds(usual)).toSeconds();
    }

    /** Makes the timeout of a transaction hold on a silent connection, where a cancellation has no effect. */
    void beforeFirstStatement(Connection connection) throws SQLException {
        long seconds = (timeoutSeconds > 0 ? timeoutSeconds : BEGIN_SECONDS) + CANCEL_SECONDS;
        int usual = connection.getNetworkTimeout();
        if (usual == 0 || usual > TimeUnit.SECONDS.toMillis(seconds)) {
            limitAnswers(connection, seconds);
        }
    }

    void begin(Connection connection) throws SQLException {
        limited = connection;
        rows.begin(connection, idleSeconds);
        if (timeoutSeconds <= 0) {
            unlimitAnswers(connection); // the statements of the method may take any time
        }
    }

    void commitBegins(Connection connection) throws SQLException {
        limitAnswers(connection, Math.max(USUAL_SECONDS, timeoutSeconds));
    }

    private void limitAnswers(Connection connection, long seconds) throws SQLException {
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

    private void unlimitAnswers(Connection connection) throws SQLException {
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
