package io.github.distributedsupervisor.boot.internal.jdbc.sql;

import io.github.distributedsupervisor.internal.turn.transactions.BrokenTransactionException;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.WeakHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sends the last statements of a turn and its commit to PostgreSQL in one round trip. Nobody can look at their results in between,
 * so each check is an expression that fails. The server then skips the commit. Any thread.
 */
public final class PostgresCommit {

    /** A wrapper may act on {@code commit()}, or suppress it. That of HikariCP only passes it on. */
    private static final String OF_POOL = "com.zaxxer.hikari.pool.HikariProxyConnection";

    /** The server quotes this text when it cannot make a boolean of it. */
    private static final String FAILED = "distributed-supervisor saves nothing, because of its check ";

    private static final Pattern CHECK = Pattern.compile(FAILED + "(\\w+)");
    private static final String OF_MARK = "of_the_transaction";
    private static final String OF_PLACE = "of_the_database";

    /** The identity of the database of each physical connection. It matches none behind a pooler, where it can change. */
    private final Map<Connection, String> databases = Collections.synchronizedMap(new WeakHashMap<>());

    /**
     * Whether the checks can be left to the server. A failed check ends the transaction, so the database must be known beforehand.
     * Otherwise a turn would fail only because the server has restarted some time ago.
     *
     * @param identity see {@link TransactionDialect#identity}
     */
    public boolean isPossible(Connection connection, String identity, TurnWriter turn) throws SQLException {
        if (!connection.getClass().getName().equals(OF_POOL)) {
            return false;
        }
        Connection physical = connection.unwrap(Connection.class);
        String database = databases.get(physical);
        if (database == null) {
            String direct = PostgresSettings.isWithoutPooler(physical);
            database = direct == null
                    ? ""
                    : String.valueOf(Sql.ask(connection, "CASE WHEN " + direct + " THEN " + identity + " END"));
            databases.put(physical, database);
        }
        return database.equals(turn.database());
    }

    /**
     * Returns what {@link TransactionDialect#write} would. A failure of the commit itself is left in {@code commit}.
     *
     * @param expected how many rows each of the first changes must change
     */
    public List<Integer> send(
            Connection connection,
            TurnWriter turn,
            List<Sql> changes,
            List<Integer> expected,
            String child,
            JoinedCommit commit)
            throws SQLException {
        List<String> texts = new ArrayList<>(changes.size());
        List<Object> values = new ArrayList<>();
        List<Integer> counts = new ArrayList<>(Collections.nCopies(changes.size(), 1));
        values.add(turn.database());
        for (int i = 0; i < changes.size(); i++) {
            texts.add(changes.get(i).text());
            values.add(changes.get(i).values());
            if (i < expected.size()) {
                counts.set(i, expected.get(i));
            }
            if (i == expected.size() - 1) {
                values.add(expected);
            }
        }
        String sql =
                turn.text(List.of(texts, expected.size(), turn.hasMethod()), () -> sql(turn, texts, expected.size()));
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            turn.bind(statement, values);
            try {
                statement.execute();
            } catch (SQLException e) {
                return failed(connection, e, counts, child, commit);
            }
            commit.succeeded = true;
            commit.warnings = statement.getWarnings();
        } catch (SQLException e) {
            if (!commit.succeeded && commit.failure == null) {
                throw e;
            }
            commit.failure = Objects.requireNonNullElse(commit.failure, e); // the turn must not take it for a rollback
        }
        return counts;
    }

    private static String sql(TurnWriter turn, List<String> changes, int counted) {
        StringJoiner all = new StringJoiner("; ", "", "; COMMIT");
        all.add("SELECT " + check(turn.reachesDatabase(), OF_PLACE) + ", "
                + (turn.hasMethod() ? check(PostgresDialect.IS_MARKED, OF_MARK) + ", " : "")
                + PostgresDialect.limitsOf(turn));
        // one statement for all that are counted, each of which runs when its check needs the count
        StringJoiner parts = new StringJoiner(", ", "WITH ", " SELECT ");
        StringJoiner checks = new StringJoiner(", ");
        for (int i = 0; i < counted; i++) {
            parts.add("changed" + i + " AS (" + changes.get(i) + " RETURNING 1)");
            checks.add(check("(SELECT count(*) FROM changed" + i + ") = ?", Integer.toString(i)));
        }
        if (counted > 0) {
            all.add(parts.toString() + checks);
        }
        changes.subList(counted, changes.size()).forEach(all::add);
        return all.toString();
    }

    private static String check(String condition, String name) {
        return "CAST(CASE WHEN " + condition + " THEN NULL ELSE '" + FAILED + name + "' END AS boolean)";
    }

    /** A statement that fails leaves its transaction open and aborted, whereas a commit that fails ends it. */
    private List<Integer> failed(
            Connection connection, SQLException failure, List<Integer> counts, String child, JoinedCommit commit)
            throws SQLException {
        Matcher check = CHECK.matcher(String.valueOf(failure.getMessage()));
        if (SqlFailure.of(failure) != SqlFailure.INVALID || !check.find()) {
            if (SqlFailure.isAborted(connection)) {
                throw failure;
            }
            commit.failure = failure;
            return counts;
        }
        if (check.group(1).equals(OF_MARK)) {
            throw new BrokenTransactionException(child);
        }
        for (int i = 0; i < counts.size(); i++) {
            if (check.group(1).equals(Integer.toString(i))) {
                counts.set(i, 0);
                return counts.subList(0, i + 1);
            }
        }
        databases.remove(connection.unwrap(Connection.class));
        throw new NotCommittedException("its connection has moved to another server", failure);
    }
}
