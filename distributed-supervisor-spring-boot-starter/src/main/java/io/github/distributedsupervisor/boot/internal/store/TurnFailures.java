package io.github.distributedsupervisor.boot.internal.store;

import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.util.Set;
import java.util.regex.Pattern;

/** What a failed statement means in a transaction of the application. MySQL and MariaDB go by codes, because their drivers differ in the states. */
public final class TurnFailures {

    /** Invalid values, constraints, conflicts, errors of triggers, and a lock that was not granted. */
    private static final Pattern REFUSED_COMMIT =
            Pattern.compile("(21|22|23|27|2F|38|39|42|44|54|P0)...|40001|40P01|55P03");

    /** Missing rights and errors of triggers on the table of the library. No child is at fault, and all would be quarantined. */
    private static final Pattern REFUSED_ROW = Pattern.compile("(42|45|P0)...");

    /** Connections, conflicts, resources, shutdowns and the limits of a transaction, then H2's states for a closed database. */
    private static final Pattern PASSING = Pattern.compile("(08|40|53|57P|58).+|25P0[34]|900(07|67|98)|90121");

    /** The wait for a lock has ended, or was not allowed. That undoes only the statement. */
    private static final Set<Integer> MYSQL_LOCKED = Set.of(1205, 3572);

    /** A deadlock, a row that has changed since the snapshot, a full disk or table, and a session that was killed or idle. */
    private static final Set<Integer> MYSQL_PASSING = Set.of(1213, 1020, 1021, 1114, 1927, 3169, 4031);

    private static final Set<Integer> MYSQL_CANCELLED = Set.of(1317, 1969, 3024);
    private static final Set<Integer> MYSQL_DENIED = Set.of(1044, 1142, 1143);

    /** The first also stands for other options of the server. */
    private static final Set<Integer> MYSQL_READ_ONLY = Set.of(1290, 1836);

    private TurnFailures() {}

    /** Whether the server has refused to change a row of the library. */
    static boolean refusesRow(SQLException failure) {
        return isLocked(failure)
                || REFUSED_ROW.matcher(String.valueOf(failure.getSQLState())).matches();
    }

    /** Whether the server has answered a commit with an error of the transaction, which it has then rolled back. */
    public static boolean isRefusal(SQLException failure) {
        boolean ofServer = failure.getErrorCode() >= 0; // MariaDB's driver gives its own errors the state 42000
        return ofServer
                && (REFUSED_COMMIT
                                .matcher(String.valueOf(failure.getSQLState()))
                                .matches()
                        || isRaisedByTrigger(failure));
    }

    /** A trigger may choose any state. */
    private static boolean isRaisedByTrigger(SQLException failure) {
        return "exec_stmt_raise".equals(Statements.routineOf(failure));
    }

    /** Whether a statement has not got a lock in time. */
    public static boolean isLocked(SQLException failure) {
        return "55P03".equals(failure.getSQLState())
                || "HYT00".equals(failure.getSQLState())
                || MYSQL_LOCKED.contains(failure.getErrorCode());
    }

    /** Whether an isolation level was refused because the transaction has run a query. */
    public static boolean isTooLate(SQLException failure) {
        return "25001".equals(failure.getSQLState());
    }

    /** Whether an earlier statement of the transaction has failed. */
    public static boolean isAborted(SQLException failure) {
        return "25P02".equals(failure.getSQLState());
    }

    static boolean lacksRights(SQLException failure) {
        return "42501".equals(failure.getSQLState()) || MYSQL_DENIED.contains(failure.getErrorCode());
    }

    /**
     * Whether a statement has failed through a conflict, or because the database is not available. MariaDB's driver calls each error
     * with an unusual state transient, even that of a trigger, so the class does not count for a mere answer of the server.
     */
    public static boolean isPassing(SQLException failure) {
        return (PASSING.matcher(String.valueOf(failure.getSQLState())).matches() && !isLocked(failure))
                || MYSQL_PASSING.contains(failure.getErrorCode())
                || (failure instanceof SQLTransientConnectionException
                        && (failure.getErrorCode() <= 0 || failure.getCause() != null))
                || "Connection is closed".equals(failure.getMessage()) // HikariCP, after it has dropped a broken one
        ;
    }

    /** Whether a statement has run out of time. */
    public static boolean isCancelled(SQLException failure) {
        return SqlFailure.of(failure) == SqlFailure.BUSY
                || MYSQL_CANCELLED.contains(failure.getErrorCode())
                || (failure instanceof SQLTimeoutException && failure.getSQLState() == null) // of Connector/J
        ;
    }

    /** Continues the name of what has failed. Empty if nothing is known. */
    public static String adviceOn(SQLException failure) {
        return isAborted(failure)
                ? ", which is impossible because the method has caught the exception of a statement. PostgreSQL commits nothing"
                        + " after that. Avoid the error, for example with ON CONFLICT, or let the exception pass"
                : "";
    }

    /** Whether a server or a driver calls something read-only, which may also be the transaction alone. */
    public static boolean mayBeReadOnly(SQLException failure) {
        return SqlFailure.of(failure) == SqlFailure.READ_ONLY;
    }

    /** In a transaction that may write, this means that the server has become a replica. */
    public static boolean isReadOnly(SQLException failure) {
        return "25006".equals(failure.getSQLState())
                || (MYSQL_READ_ONLY.contains(failure.getErrorCode()) && SqlFailure.of(failure) == SqlFailure.READ_ONLY);
    }
}
