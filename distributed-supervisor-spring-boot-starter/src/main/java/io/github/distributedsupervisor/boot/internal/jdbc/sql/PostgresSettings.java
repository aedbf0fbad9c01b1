package io.github.distributedsupervisor.boot.internal.jdbc.sql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;

/** The isolation level, the time limits and the durability of a statement on PostgreSQL. */
public final class PostgresSettings {

    /** A wrapper may replace the session behind its connection, for example after a failover. */
    private static final String OF_DRIVER = "org.postgresql.jdbc.PgConnection";

    /** Lets a commit wait for the disk and the replica. */
    static final String SYNCHRONOUS = "CASE WHEN current_setting('synchronous_commit') IN ('off', 'local')"
            + " THEN set_config('synchronous_commit', 'on', true) END";

    /** Also lets the commit tell when that wait was cancelled. */
    static final String DURABILITY = "set_config('client_min_messages', 'warning', true), " + SYNCHRONOUS;

    /**
     * With a higher isolation level, the heartbeats of two nodes would fail each other. This and all writes return only
     * booleans, because the driver waits for the server before it sends a statement that returns text.
     */
    private static final String BEGIN =
            "BEGIN ISOLATION LEVEL READ COMMITTED; SELECT concat(" + limits("#", true) + DURABILITY + ") IS NULL; ";

    /** The other values of {@code synchronous_commit} are an administrator's choice, which each statement follows. */
    private static final String FOR_SESSION = "SELECT concat("
            + limits("#", false)
            + " set_config('default_transaction_isolation', 'read committed', false),"
            + " set_config('client_min_messages', 'warning', false),"
            + " set_config('synchronous_commit', 'on', false)) IS NULL"
            + " WHERE current_setting('synchronous_commit') IN ('off', 'local', 'on') AND ";

    private PostgresSettings() {}

    private static String limits(String seconds, boolean local) {
        String end = "', " + local + "),";
        return "set_config('lock_timeout', '" + (Sql.LOCK_SECONDS * 1_000 - 100) + end
                + " set_config('statement_timeout', '" + seconds + "s" + end
                + " set_config('idle_in_transaction_session_timeout', '10s" + end;
    }

    /** Begins a transaction whose settings end with it. These two statements have a result each. */
    public static String begin(int seconds) {
        return BEGIN.replace("#", Integer.toString(seconds));
    }

    /**
     * Gives a session the settings for statements of so many seconds, unless others may use it too.
     *
     * @return whether the session has the settings now
     */
    public static boolean setForSession(Connection connection, int seconds) throws SQLException {
        String direct = isWithoutPooler(connection);
        if (direct == null) {
            return false;
        }
        try (Statement statement = connection.createStatement();
                ResultSet set = statement.executeQuery(FOR_SESSION.replace("#", Integer.toString(seconds)) + direct)) {
            return set.next();
        }
    }

    /**
     * A condition that holds if a connection has its session for itself; null for a wrapper. A pooler gives itself away at the
     * login, where it invents the process id for cancellations.
     */
    static @Nullable String isWithoutPooler(Connection connection) {
        BeanWrapper driver = PropertyAccessorFactory.forBeanPropertyAccess(connection);
        return connection.getClass().getName().equals(OF_DRIVER)
                ? "pg_backend_pid() = " + driver.getPropertyValue("backendPID")
                : null;
    }
}
