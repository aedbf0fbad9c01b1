package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.internal.store.RowTable.Row;
import io.github.distributedsupervisor.internal.store.StoreBusyException;
import io.github.distributedsupervisor.internal.transactions.BrokenTransactionException;
import io.github.distributedsupervisor.internal.transactions.NotCommittedException;
import io.github.distributedsupervisor.internal.transactions.StoredMessage;
import io.github.distributedsupervisor.spi.StoredChild;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;

/**
 * The statements that the library adds to a transaction of the application. On PostgreSQL, all settings end with the
 * transaction, so a pooler may give the session to somebody else next.
 */
public final class RowInTransaction implements TurnStatements {

    /** A setting that ends with the transaction, so that a later one lacks it. */
    private static final String MARK = "distributed_supervisor.turn";

    /**
     * Also tells whether the transaction is still that of the turn, and in the right database. Returns only booleans, so that the
     * driver sends it together with the next statement.
     */
    private static final String LIMITS = "SELECT concat("
            + "set_config('idle_in_transaction_session_timeout', '#', true), set_config('lock_timeout', '#', true), "
            + PostgresSettings.DURABILITY + ") IS NULL, current_setting('" + MARK + "', true) = 'on', ";

    /** Invalid values, constraints, conflicts, errors of triggers, and a lock that was not granted. */
    private static final Pattern REFUSED_COMMIT =
            Pattern.compile("(21|22|23|27|2F|38|39|42|44|54|P0)...|40001|40P01|55P03");

    /** Missing rights and errors of triggers on the table of the library. No child is at fault, and all would be quarantined. */
    private static final Pattern REFUSED_ROW = Pattern.compile("(42|P0)...");

    /** Connections, conflicts, resources, shutdowns and the limits of a transaction, then H2's states for a closed database. */
    private static final Pattern PASSING = Pattern.compile("(08|40|53|57P|58).+|25P0[34]|900(07|67|98)|90121");

    private static final Map<Integer, String> ISOLATIONS = Map.of(
            Connection.TRANSACTION_READ_UNCOMMITTED, "SET TRANSACTION ISOLATION LEVEL READ UNCOMMITTED",
            Connection.TRANSACTION_READ_COMMITTED, "SET TRANSACTION ISOLATION LEVEL READ COMMITTED",
            Connection.TRANSACTION_REPEATABLE_READ, "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ",
            Connection.TRANSACTION_SERIALIZABLE, "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE");

    private final OwnedRowWrites writes;
    private final TablePlace place;
    private final Statements statements;
    private final boolean postgres;
    private final String limits;

    /** Null for a transaction without a method. */
    private final @Nullable RowInTransaction withoutMethod;

    RowInTransaction(OwnedRowWrites writes, TablePlace place, Duration lease) {
        this(writes, place, lease, new RowInTransaction(writes, place, lease, null));
    }

    private RowInTransaction(
            OwnedRowWrites writes, TablePlace place, Duration lease, @Nullable RowInTransaction withoutMethod) {
        this.withoutMethod = withoutMethod;
        this.place = place;
        this.writes = writes;
        this.statements = writes.statements();
        this.postgres = statements.dialect() == Dialect.POSTGRESQL;
        this.limits = postgres ? LIMITS.replace("#", Long.toString(lease.toMillis())) + place.condition() + "; " : "";
    }

    @Override
    public TurnStatements withoutMethod() {
        return Objects.requireNonNullElse(withoutMethod, this);
    }

    private boolean hasMethod() {
        return withoutMethod != null;
    }

    /** The driver of PostgreSQL would change the session, which a pooler then gives to somebody else. */
    @Override
    public @Nullable String isolating(int level) {
        return postgres ? ISOLATIONS.get(level) : null;
    }

    /**
     * Lets the server end the transaction of a paused host, so that its successor can change the same rows. A host that stops
     * reading a large result is not idle, and needs the limit of TCP. Unlike a query, {@code SET} takes no snapshot.
     */
    @Override
    public void begin(Connection connection, int idleSeconds) throws SQLException {
        if (postgres && hasMethod()) {
            long millis = Math.min(Integer.MAX_VALUE, idleSeconds * 1_000L);
            boolean limitsTcp = connection.getMetaData().getDatabaseMajorVersion() >= 12;
            try (PreparedStatement statement = connection.prepareStatement("SET LOCAL " + MARK
                    + " = 'on'; SET LOCAL idle_in_transaction_session_timeout = " + millis
                    + (limitsTcp ? "; SET LOCAL tcp_user_timeout = " + millis : ""))) {
                statement.execute();
            }
        }
    }

    /** From here on, a paused host keeps its locks only for one lease. Returns whether the row was as expected. */
    @Override
    public boolean write(
            Connection connection, String child, @Nullable StoredChild row, @Nullable StoredMessage handled)
            throws SQLException {
        List<OwnedRowWrites.Update> all = new ArrayList<>(2);
        if (handled != null) {
            all.add(JdbcMessageTable.deletion(place, handled));
        }
        if (row != null) {
            all.add(writes.updateIn(
                    place.child,
                    new Row(row, 0),
                    " AND incarnation = ? AND revision = ?",
                    row.incarnation(),
                    row.revision() - 1));
        }
        connection.clearWarnings();
        try {
            List<Integer> counts = postgres ? runTogether(connection, all, child) : runEach(connection, all, child);
            if (handled != null && counts.get(0) != 1) {
                throw new NotCommittedException("its durable message was delivered or discarded meanwhile");
            }
            return counts.get(counts.size() - 1) == 1;
        } catch (SQLException e) {
            if (place.hasFailedElsewhere(e, handled == null ? place.child : place.message)) {
                throw otherDatabase(child, e);
            }
            if (isLocked(e)
                    || REFUSED_ROW.matcher(String.valueOf(e.getSQLState())).matches()) {
                throw new NotCommittedException(
                        "the database has refused to change its row: " + e.getMessage()
                                + (lacksRights(e)
                                        ? ". The user, and each role that a transaction sets, needs SELECT and UPDATE on "
                                                + place.child + ", and SELECT, INSERT and DELETE on " + place.message
                                        : ""),
                        e);
            }
            throw e;
        }
    }

    /** Sends the limits and all changes in one round trip. Returns how many rows each has changed. */
    private List<Integer> runTogether(Connection connection, List<OwnedRowWrites.Update> all, String child)
            throws SQLException {
        String sql = all.stream().map(OwnedRowWrites.Update::sql).collect(Collectors.joining("; ", limits, ""));
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statements.bind(
                    statement,
                    1,
                    List.of(
                            place.database(),
                            all.stream().map(OwnedRowWrites.Update::values).toList()));
            statement.execute();
            ResultSet checks = statement.getResultSet();
            if (!checks.next() || (hasMethod() && !checks.getBoolean(2))) {
                throw new BrokenTransactionException(child);
            }
            if (!checks.getBoolean(3)) {
                requireDatabase(connection, child);
            }
            List<Integer> counts = new ArrayList<>();
            while (counts.size() < all.size()) {
                statement.getMoreResults();
                counts.add(statement.getUpdateCount());
            }
            return counts;
        }
    }

    private void requireDatabase(Connection connection, String child) throws SQLException {
        try {
            if (!place.isReachedBy(connection)) {
                throw otherDatabase(child, null);
            }
        } catch (DataAccessException | StoreBusyException e) {
            throw new NotCommittedException(
                    "the database has restarted, and does not answer yet: " + e.getMessage(), e);
        }
    }

    private static RuntimeException otherDatabase(String child, @Nullable SQLException cause) {
        return TablePlace.otherDatabase("child '" + child + "' has saved nothing", cause);
    }

    private List<Integer> runEach(Connection connection, List<OwnedRowWrites.Update> all, String child)
            throws SQLException {
        requireDatabase(connection, child);
        List<Integer> counts = new ArrayList<>();
        for (OwnedRowWrites.Update each : all) {
            try (PreparedStatement statement = connection.prepareStatement(each.sql())) {
                statements.bind(statement, 1, each.values());
                counts.add(statement.executeUpdate());
            }
        }
        return counts;
    }

    /** Called after the commit. Throws an exception if the commit may still be lost. */
    @Override
    public void confirm(Connection connection) throws SQLException {
        if (postgres) {
            Statements.requireReplicated(connection.getWarnings());
        }
        statements.forceToDisk(connection);
    }

    /** Whether the server has answered a commit with an error of the transaction, which it has then rolled back. */
    public static boolean isRefusal(SQLException failure) {
        return REFUSED_COMMIT.matcher(String.valueOf(failure.getSQLState())).matches() || isRaisedByTrigger(failure);
    }

    /** A trigger may choose any state. */
    private static boolean isRaisedByTrigger(SQLException failure) {
        return "exec_stmt_raise".equals(Statements.routineOf(failure));
    }

    /** Whether a statement has not got a lock in time. */
    public static boolean isLocked(SQLException failure) {
        return "55P03".equals(failure.getSQLState()) || "HYT00".equals(failure.getSQLState());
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
        return "42501".equals(failure.getSQLState());
    }

    /** Whether a statement has failed through a conflict, or because the database is not available. */
    public static boolean isPassing(SQLException failure) {
        return PASSING.matcher(String.valueOf(failure.getSQLState())).matches()
                || failure instanceof SQLTransientConnectionException
                || "Connection is closed".equals(failure.getMessage()) // HikariCP, after it has dropped a broken one
        ;
    }

    /** Whether a statement has run out of time. */
    public static boolean isCancelled(SQLException failure) {
        return SqlFailure.of(failure) == SqlFailure.BUSY;
    }

    /** Continues the name of what has failed. Empty if nothing is known. */
    public static String adviceOn(SQLException failure) {
        return isAborted(failure)
                ? ", which is impossible because the method has caught the exception of a statement. PostgreSQL commits nothing"
                        + " after that. Avoid the error, for example with ON CONFLICT, or let the exception pass"
                : "";
    }

    /** In a transaction that may write, this means that the server has become a replica. */
    public static boolean isReadOnly(SQLException failure) {
        return "25006".equals(failure.getSQLState());
    }
}
