package io.github.distributedsupervisor.boot.internal.jdbc.sql;

import io.github.distributedsupervisor.internal.turn.transactions.BrokenTransactionException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Turns and messages on PostgreSQL. All settings end with the transaction, so a pooler may give the session to somebody else next. */
final class PostgresDialect extends TransactionDialect {

    /** A setting that ends with the transaction, so that a later one lacks it. */
    private static final String MARK = "distributed_supervisor.turn";

    /** Whether the transaction is still that of the turn. */
    static final String IS_MARKED = "current_setting('" + MARK + "', true) = 'on'";

    /** Returns only a boolean, so that the driver sends it together with the next statement. */
    private static final String LIMITS = "SELECT concat("
            + "set_config('idle_in_transaction_session_timeout', '#', true), set_config('lock_timeout', '#', true), "
            + PostgresSettings.DURABILITY + ") IS NULL";

    private static final Map<Integer, String> ISOLATIONS = Map.of(
            Connection.TRANSACTION_READ_UNCOMMITTED, "SET TRANSACTION ISOLATION LEVEL READ UNCOMMITTED",
            Connection.TRANSACTION_READ_COMMITTED, "SET TRANSACTION ISOLATION LEVEL READ COMMITTED",
            Connection.TRANSACTION_REPEATABLE_READ, "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ",
            Connection.TRANSACTION_SERIALIZABLE, "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE");

    private final PostgresCommit joinedCommits = new PostgresCommit();

    @Override
    public String identity() {
        return "concat(current_database(), ' ', CAST(extract(epoch FROM pg_postmaster_start_time()) * 1000000 AS bigint))";
    }

    @Override
    Sql schemaOf(String table) {
        return Sql.of(
                "SELECT nspname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE c.oid = to_regclass(?)",
                table);
    }

    @Override
    public Sql existenceOf(String table) {
        return Sql.of("SELECT 1 WHERE to_regclass(?) IS NOT NULL", table);
    }

    /** Unlike a query, {@code SHOW} takes no snapshot. Its setting exists since version 14. */
    @Override
    public boolean isReplica(Connection connection) throws SQLException {
        boolean hasSetting = connection.getMetaData().getDatabaseMajorVersion() >= 14;
        try (Statement statement = connection.createStatement();
                ResultSet answer =
                        statement.executeQuery(hasSetting ? "SHOW in_hot_standby" : "SELECT pg_is_in_recovery()")) {
            return answer.next() && answer.getBoolean(1);
        }
    }

    /** The driver would change the session. */
    @Override
    public @Nullable String isolating(int level) {
        return ISOLATIONS.get(level);
    }

    /** A host that stops reading a large result is not idle, and needs the limit of TCP. Unlike a query, {@code SET} takes no snapshot. */
    @Override
    public void begin(Connection connection, TurnWriter turn, int idleSeconds) throws SQLException {
        if (turn.hasMethod()) {
            String sql = turn.texts().get(idleSeconds);
            if (sql == null) { // the driver parses the version each time
                long millis = Math.min(Integer.MAX_VALUE, idleSeconds * 1_000L);
                boolean limitsTcp = connection.getMetaData().getDatabaseMajorVersion() >= 12;
                sql = "SET LOCAL " + MARK + " = 'on'; SET LOCAL idle_in_transaction_session_timeout = " + millis
                        + (limitsTcp ? "; SET LOCAL tcp_user_timeout = " + millis : "");
                turn.texts().put(idleSeconds, sql);
            }
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                statement.execute();
            }
        }
    }

    /** The beginning of a query that gives the last statements and the commit their limits. */
    static String limitsOf(TurnWriter turn) {
        return LIMITS.replace("#", Long.toString(turn.lease().toMillis()));
    }

    @Override
    public PostgresCommit joinedCommits() {
        return joinedCommits;
    }

    /** Sends the limits and all changes in one round trip. */
    @Override
    public List<Integer> write(Connection connection, TurnWriter turn, List<Sql> changes, String child)
            throws SQLException {
        List<String> texts = new ArrayList<>(changes.size());
        List<Object> values = new ArrayList<>(changes.size() + 1);
        values.add(turn.database());
        for (Sql change : changes) {
            texts.add(change.text());
            values.add(change.values());
        }
        String sql = turn.text(
                texts,
                () -> limitsOf(turn) + ", " + IS_MARKED + ", " + turn.reachesDatabase() + "; "
                        + String.join("; ", texts));
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            turn.bind(statement, values);
            statement.execute();
            ResultSet checks = statement.getResultSet();
            if (!checks.next() || (turn.hasMethod() && !checks.getBoolean(2))) {
                throw new BrokenTransactionException(child);
            }
            if (!checks.getBoolean(3)) {
                turn.requireDatabase(connection, child);
            }
            List<Integer> counts = new ArrayList<>();
            while (counts.size() < changes.size()) {
                statement.getMoreResults();
                counts.add(statement.getUpdateCount());
            }
            return counts;
        }
    }

    @Override
    public void confirm(Connection connection) throws SQLException {
        SqlFailure.requireReplicated(connection.getWarnings());
    }

    @Override
    public boolean hasWritten(Connection connection, @Nullable Long writesBefore) throws SQLException {
        return Sql.ask(connection, "txid_current_if_assigned()") != null;
    }

    /** The commit must be durable, because the receiver may act on another system. */
    @Override
    public String sendingIf(String condition) {
        return " WHERE " + condition + " AND concat(" + PostgresSettings.SYNCHRONOUS + ") IS NOT NULL";
    }

    @Override
    public String unlessLocked() {
        return " FOR UPDATE SKIP LOCKED";
    }
}
