package io.github.distributedsupervisor.boot.internal.jdbc.sql;

import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;

/** What differs between the databases in transactional turns and durable messages. The defaults are what two of them share. */
public abstract sealed class TransactionDialect permits PostgresDialect, MysqlDialect, H2Dialect {

    /** Asks the server, on a connection of the store or of the application. */
    public interface Lookup {
        List<Map.Entry<String, String>> query(
                String sql, RowMapper<Map.Entry<String, String>> mapper, Object... values);

        /** Runs a query with two columns, and returns the second by the first. */
        default Map<String, String> pairs(Sql sql) {
            return query(
                            sql.text(),
                            (row, number) -> Map.entry(row.getString(1), String.valueOf(row.getString(2))),
                            sql.values().toArray())
                    .stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (first, second) -> first));
        }
    }

    /** Returns the dialect with what only this server has. The identity, the limits and the locks need that. */
    public TransactionDialect fittedTo(Lookup server) {
        return this;
    }

    /** Ends a query by primary key, so that it finds nothing while the row is locked. */
    public String lockOrSkip() {
        return " FOR UPDATE SKIP LOCKED";
    }

    // ---- the place of the tables

    /** An expression that is equal on all connections whose transactions can reach the same tables. */
    public abstract String identity();

    /** Selects the schema of a table that is named without one. */
    abstract Sql schemaOf(String table);

    public String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /** Selects a row if the table exists. Leaves no error in the server's log. */
    public abstract Sql existenceOf(String table);

    /** Must take no snapshot. */
    public boolean isReplica(Connection connection) throws SQLException {
        return false;
    }

    /**
     * Refuses a server or tables with which turns and messages cannot be safe.
     *
     * @param need who needs them, as the beginning of a sentence
     */
    public void requireSafeServer(String need, Lookup server, Tables tables) {}

    /** Refuses a connection on which the server would not end the transaction of a paused host. */
    public void requireLimits(String need, Connection connection) throws SQLException {}

    // ---- the transaction of a turn

    /** See {@code TurnStatements.isolating}. */
    public @Nullable String isolating(int level) {
        return null;
    }

    /** Marks the transaction, and lets the server end that of a paused host. Must take no snapshot. */
    public void begin(Connection connection, TurnWriter turn, int idleSeconds) throws SQLException {}

    /**
     * Runs the last statements, if the transaction is still the one that has begun. From here on, a paused host keeps its locks only
     * for one lease. Returns how many rows each has changed, at least up to the first that has changed none.
     */
    public List<Integer> write(Connection connection, TurnWriter turn, List<Sql> changes, String child)
            throws SQLException {
        return turn.runEach(connection, changes, child);
    }

    /** Null unless a commit can be sent together with other statements. */
    public @Nullable PostgresCommit joinedCommits() {
        return null;
    }

    /** Throws an exception if a commit that has succeeded may still be lost. */
    public void confirm(Connection connection) throws SQLException {}

    /** See {@code TurnStatements.restore}. */
    public void restore(Connection connection, TurnWriter turn) throws SQLException {}

    /** Ends the sessions whose open transactions have the {@link LeaseLabel} of this lease, unless they are committing. Needs no right for those of the same user. */
    public void rollBackTurnsOf(String shortLease, Lookup server, Consumer<String> execute) {}

    /** What {@link #hasWritten} must know of the beginning of a transaction; null for nothing. */
    public @Nullable Long writesSoFar(Connection connection) throws SQLException {
        return null;
    }

    public abstract boolean hasWritten(Connection connection, @Nullable Long writesBefore) throws SQLException;

    // ---- durable messages

    /** Ends the {@code INSERT ... SELECT} of a send, which must insert nothing unless the condition holds. */
    public String sendingIf(String condition) {
        return " WHERE " + condition;
    }

    /**
     * Returns the statement that gives the session its last generated id back after a send; null where there is none. On
     * PostgreSQL, only {@code nextval} chooses the sequence of {@code lastval()}, and the table's own must not be set.
     */
    public @Nullable String restoringLastId(Lookup session) {
        return null;
    }

    /** Whether a failed statement can end its transaction, so that the next one begins another. */
    public boolean restartsUnnoticed() {
        return false;
    }

    /** Whether an update always counts a row that had its values already. */
    public boolean countsUnchangedRows() {
        return true;
    }

    /** Begins a statement whose condition names the ids. */
    public String updateByIds(String table) {
        return "UPDATE " + table;
    }

    public String deleteByIds(String table) {
        return "DELETE FROM " + table;
    }

    /** Continues such a deletion, if the ids that follow are its only condition. */
    public String whereAnyMessage() {
        return " WHERE 1 = 1";
    }

    /**
     * The condition that a column has one of these values.
     *
     * <p>If an index begins with that column, and a limit ends the walk through it, H2 2.5 continues that walk when the query
     * runs again. So does {@code IN}. Rows then come twice and out of order. Where that matters, order by an expression.
     */
    public Sql anyOf(String column, Sql.ArrayOf values) {
        return Sql.of(column + " = ANY (?)", values);
    }

    public final Sql hasId(Collection<Long> ids) {
        return anyOf("id", numbers(ids));
    }

    public final Sql hasReceiver(Collection<String> names) {
        return anyOf("receiver", new Sql.ArrayOf("varchar", names.toArray(String[]::new)));
    }

    /** The condition that a row has the id and the time of one of these messages. */
    public Sql isOneOf(List<StoredMessage> messages) {
        return Sql.of(
                "(id, due_since) IN (SELECT * FROM UNNEST(CAST(? AS BIGINT ARRAY), CAST(? AS BIGINT ARRAY)))",
                numbers(messages.stream().map(StoredMessage::id).toList()),
                numbers(messages.stream().map(StoredMessage::dueSince).toList()));
    }

    private static Sql.ArrayOf numbers(Collection<Long> all) {
        return new Sql.ArrayOf("bigint", all.toArray(Long[]::new));
    }

    /** Ends a query for the ids of a change, so that it leaves out what others are changing. */
    public String unlessLocked() {
        return "";
    }
}
