package io.github.distributedsupervisor.boot.internal.jdbc.sql;

import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.sql.SQLWarning;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.core.NestedExceptionUtils;

/**
 * The table of SQL errors, for the statements of the store and for the transactions of the application. An error has
 * the first kind that matches its state, its code or its text. The codes are those of MySQL and MariaDB, whose drivers
 * differ in the states. The kinds with a text come late, because a message may quote the data of the application.
 */
public enum SqlFailure {
    /** A row with this key exists. */
    DUPLICATE_KEY("23505"),
    /** The wait for a lock has ended, or was not allowed. */
    LOCKED("55P03|HYT00", 1205, 3572),
    /** A deadlock, or a row that has changed since the snapshot. */
    CONFLICT("40001|40P01", 1213, 1020),
    /** The statement has run out of time, or was cancelled. */
    TIMED_OUT("57014", 1317, 1969, 3024),
    /** The statement needs more than the server allows one, such as temporary files, sort memory or locks. */
    OVER_LIMIT("53400|54...", 1038, 1104, 1197, 1206, 1436, 3636),
    /** A text is too long or malformed, or cannot be stored or compared in the encoding of its column. */
    INVALID_TEXT("22001|22021|22P05", 1267, 1300, 1366, 3854, 3988),
    /** A value is invalid, or violates a constraint. */
    INVALID("(21|22|23|27|2F|38|39|44)..."),
    /** A trigger or a procedure has raised the error. */
    RAISED("(45|P0)..."),
    /** An earlier statement of the transaction has failed. */
    ABORTED("25P02"),
    /** An isolation level is refused, because the transaction has run a query. */
    TOO_LATE("25001"),
    /** In a transaction that may write, this means that the server has become a replica. */
    READ_ONLY("25006"),
    /** The server has ended the session, because its transaction was idle or open for too long, or has sent too much. */
    ENDED_AT_LIMIT("25P0[34]", "because of inactivity|Packet too big", 1153, 4031),
    /** The server accepts no further connection. */
    SERVER_FULL("53300", "too many (connections|clients)|max_user_connections|max_client_conn"),
    /** The disk or the memory of the server is full. */
    OUT_OF_SPACE("53...", 1021, 1114),
    /** The server cannot read or write a file. */
    IO_ERROR("58..."),
    /** No answer came in time. The statement may still wait on the server. */
    SILENT(""),
    /** There is no connection, or the server has ended it. The last states are those of H2 for a closed database. */
    LOST("(08|40|57P).+|900(07|67|98)|90121", 1927, 3169),
    /** A server or a driver calls something read-only, which may also be a table or the transaction alone. */
    MAYBE_READ_ONLY("", "read.only"),
    /** The user lacks a right on a table. */
    NO_RIGHT("42501", 1044, 1142, 1143),
    /** The user may not log in, or does not find a table. Each can mean that the user has lost its rights. */
    DENIED("(28|42)...|90096"),
    /** A warning, an object in the wrong state, or a damaged file. */
    OTHER_ANSWER("(01|55)...|XX00[12]"),
    UNKNOWN("");

    /** Of Oracle, SAP HANA, MySQL and SQL Server, which have one state for all constraints. */
    private static final Set<Integer> DUPLICATE_CODES = Set.of(1, 301, 1062, 2601, 2627);

    /** The first also stands for other options of the server. */
    private static final Set<Integer> READ_ONLY_CODES = Set.of(1290, 1836);

    private final Pattern states;
    private final @Nullable Pattern text;

    @SuppressWarnings("ImmutableEnumChecker") // never changed
    private final int[] codes;

    SqlFailure(String states, int... codes) {
        this(states, null, codes);
    }

    SqlFailure(String states, @Nullable String text, int... codes) {
        this.states = Pattern.compile(states);
        this.text = text == null ? null : Pattern.compile(text, Pattern.CASE_INSENSITIVE);
        this.codes = codes;
    }

    /** Looks at this exception alone, and gives {@link #UNKNOWN} for one that is no {@code SQLException}. */
    public static SqlFailure of(@Nullable Throwable failure) {
        if (failure instanceof SQLException sql) {
            for (SqlFailure kind : values()) {
                if (kind.isInRow(sql) || kind.isSpecialCase(sql)) {
                    return kind;
                }
            }
        }
        return UNKNOWN;
    }

    /** Asks whether an earlier statement of the transaction has failed, after which PostgreSQL commits nothing. */
    public static boolean isAborted(Connection connection) {
        try {
            Sql.execute(connection, "SELECT 1");
            return false;
        } catch (SQLException e) {
            return of(e) == ABORTED;
        }
    }

    private boolean isInRow(SQLException failure) {
        String state = failure.getSQLState();
        return (state != null && !state.isEmpty() && states.matcher(state).matches())
                || IntStream.of(codes).anyMatch(code -> code == failure.getErrorCode())
                || (text != null
                        && text.matcher(failure.getMessage() + " "
                                        + rootOf(failure).getMessage())
                                .find());
    }

    private boolean isSpecialCase(SQLException failure) {
        int code = failure.getErrorCode();
        return switch (this) {
            case DUPLICATE_KEY -> "23000".equals(failure.getSQLState()) && DUPLICATE_CODES.contains(code);
            // Connector/J
            case TIMED_OUT ->
                failure instanceof SQLTimeoutException
                        && failure.getSQLState() == null
                        && !SILENT.isSpecialCase(failure);
            case READ_ONLY -> READ_ONLY_CODES.contains(code) && MAYBE_READ_ONLY.isInRow(failure);
            case SILENT -> rootOf(failure) instanceof SocketTimeoutException;
            // MariaDB's driver uses this class for each unusual state. The text is that of HikariCP.
            case LOST ->
                (failure instanceof SQLTransientConnectionException && (code <= 0 || failure.getCause() != null))
                        || "Connection is closed".equals(failure.getMessage());
            default -> false;
        };
    }

    private static Throwable rootOf(SQLException failure) {
        return NestedExceptionUtils.getMostSpecificCause(failure);
    }

    /** Whether the server has answered, so that the statement has certainly ended and the connection is alive. */
    public boolean isAnswer() {
        return switch (this) {
            case ENDED_AT_LIMIT, SILENT, LOST, UNKNOWN -> false;
            default -> true;
        };
    }

    /** Whether the transaction is lost through a conflict, or because the database is not available. */
    public boolean isPassing() {
        return switch (this) {
            case CONFLICT, ENDED_AT_LIMIT, SERVER_FULL, OUT_OF_SPACE, IO_ERROR, SILENT, LOST -> true;
            default -> false;
        };
    }

    /**
     * Whether the work itself may have hit a limit, and would then hit it again. Such a failure can be passing too: a
     * paused node is idle for too long, and other work can fill a disk.
     */
    public boolean isOwnLimit() {
        return switch (this) {
            case TIMED_OUT, OVER_LIMIT, ENDED_AT_LIMIT, OUT_OF_SPACE -> true;
            default -> false;
        };
    }

    public boolean mayBeReadOnly() {
        return this == READ_ONLY || this == MAYBE_READ_ONLY;
    }

    public boolean isDenied() {
        return this == NO_RIGHT || this == DENIED;
    }

    public boolean refusesAllWrites() {
        return mayBeReadOnly() || this == OUT_OF_SPACE;
    }

    /** Whether the server has refused one statement for a reason that says nothing about others. */
    public boolean isOfStatement() {
        return isAnswer() && !refusesAllWrites() && !isDenied() && this != SERVER_FULL;
    }

    /** Whether no child is at fault when a row of the library cannot be changed. All would be quarantined otherwise. */
    public boolean refusesRow() {
        return this == LOCKED || this == RAISED || isDenied();
    }

    /** Whether the server has answered a commit with an error of the transaction, which it has then rolled back. */
    public static boolean refusesCommit(Throwable failure) {
        // MariaDB's driver gives its own errors a negative code and the state 42000
        if (!(failure instanceof SQLException sql) || sql.getErrorCode() < 0) {
            return false;
        }
        return switch (of(sql)) {
            case DUPLICATE_KEY, LOCKED, CONFLICT, OVER_LIMIT, INVALID_TEXT, INVALID, RAISED, NO_RIGHT, DENIED -> true;
            default -> "exec_stmt_raise".equals(routineOf(sql)); // a trigger may choose any state
        };
    }

    /** When an administrator cancels the wait for a replica, only a warning tells of it. Its text is translated. */
    public static void requireReplicated(@Nullable SQLWarning first) throws SQLException {
        for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
            String routine = routineOf(warning);
            if (routine == null || routine.startsWith("SyncRep")) {
                throw new SQLException("the database has not confirmed the commit: " + warning.getMessage(), "01000");
            }
        }
    }

    /** The function in PostgreSQL's source that has reported something; null when the driver does not tell. */
    public static @Nullable String routineOf(SQLException report) {
        String origin = "serverErrorMessage.routine";
        BeanWrapper details = PropertyAccessorFactory.forBeanPropertyAccess(report);
        return details.isReadableProperty(origin) ? String.valueOf(details.getPropertyValue(origin)) : null;
    }
}
