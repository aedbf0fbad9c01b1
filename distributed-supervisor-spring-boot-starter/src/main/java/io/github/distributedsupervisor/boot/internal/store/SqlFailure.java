package io.github.distributedsupervisor.boot.internal.store;

import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.util.Set;
import java.util.regex.Pattern;
import org.springframework.core.NestedExceptionUtils;

/** What a failed statement or login means for its connection. */
enum SqlFailure {
    /** A row with this key exists. */
    DUPLICATE_KEY,
    /** The server has given up the statement, because it waited too long. */
    BUSY,
    /** The statement or its values are at fault. */
    REFUSED,
    /** The user may not log in or use a table, or does not find it. Each can mean that the user has lost its rights. */
    DENIED,
    /** The server accepts no further connection. */
    SERVER_FULL,
    /** The server answers, but may be a replica since a failover. */
    READ_ONLY,
    /** The disk or the memory of the server is full. */
    OUT_OF_SPACE,
    /** No answer came in time. The statement may still wait on the server. */
    SILENT,
    /** The connection is closed, or the cause is not known. */
    BROKEN;

    /** Warnings, invalid values, violated constraints, deadlocks, errors of triggers, limits of the server, and damaged files. */
    private static final Pattern OF_STATEMENT = Pattern.compile("(01|22|23|27|2F|38|40|44|45|54|55|58|P0)...|XX00[12]");

    /** The last is of H2. */
    private static final Pattern OF_ACCESS = Pattern.compile("(28|42)...|90096");

    /** Many databases have no SQL state for these. */
    private static final Pattern SAYS_READ_ONLY = Pattern.compile("(?i)read.only");

    private static final Pattern SAYS_FULL =
            Pattern.compile("(?i)too many (connections|clients)|max_user_connections|max_client_conn");

    /** Of Oracle, SAP HANA, MySQL and SQL Server. */
    private static final Set<Integer> DUPLICATE_CODES = Set.of(1, 301, 1062, 2601, 2627);

    private static final int MYSQL_LOCK_TIMEOUT = 1205;
    private static final Set<Integer> MYSQL_FULL = Set.of(1021, 1114);

    /** A text is too long, is malformed, or has a character that the encoding lacks. */
    private static final Set<String> OF_TEXT = Set.of("22001", "22021", "22P05");

    /** A text cannot be compared with a column, is malformed, or cannot be stored or converted. */
    private static final Set<Integer> MYSQL_OF_TEXT = Set.of(1267, 1300, 1366, 3854, 3988);

    /** Whether the server has refused a text, which says nothing about other statements. */
    static boolean isOfText(SQLException failure) {
        return OF_TEXT.contains(String.valueOf(failure.getSQLState()))
                || MYSQL_OF_TEXT.contains(failure.getErrorCode());
    }

    static SqlFailure of(SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
        String text = failure.getMessage() + " " + cause.getMessage();
        if (state.equals("23505") || (state.equals("23000") && DUPLICATE_CODES.contains(failure.getErrorCode()))) {
            return DUPLICATE_KEY;
        }
        if (Set.of("55P03", "57014", "HYT00").contains(state) || failure.getErrorCode() == MYSQL_LOCK_TIMEOUT) {
            return BUSY;
        }
        if (state.equals("53300") || SAYS_FULL.matcher(text).find()) {
            return SERVER_FULL;
        }
        if (state.equals("25006") || SAYS_READ_ONLY.matcher(text).find()) {
            return READ_ONLY;
        }
        if (state.startsWith("53") || MYSQL_FULL.contains(failure.getErrorCode())) {
            return OUT_OF_SPACE;
        }
        if (OF_ACCESS.matcher(state).matches()) {
            return DENIED;
        }
        if (OF_STATEMENT.matcher(state).matches() || isOfText(failure)) {
            return REFUSED;
        }
        return cause instanceof SocketTimeoutException ? SILENT : BROKEN;
    }

    /** Whether the server has answered, so that the statement has certainly ended. */
    boolean isAnswer() {
        return this != SILENT && this != BROKEN;
    }

    boolean refusesAllWrites() {
        return this == READ_ONLY || this == OUT_OF_SPACE;
    }
}
