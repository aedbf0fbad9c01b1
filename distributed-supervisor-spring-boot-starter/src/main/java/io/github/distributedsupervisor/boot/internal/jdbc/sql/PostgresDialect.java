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
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Turns and messages on PostgreSQL. All settings end with the transaction, so a pooler may give the session to somebody else next. */
final class PostgresDialect extends TransactionDialect {

    /** A setting that ends with the transaction, so that a later one lacks it. */
    private static final String MARK = "distributed_supervisor.turn";

    /**
     * Whether the transaction is still that of the turn. A {@link LeaseLabel} takes the place of the mark, which saves a statement. The
     * method or a tracing agent may replace the name, so the odd millisecond of the limit counts too. This must come before {@link
     * #limitsOf}.
     */
    static final String IS_MARKED = "(current_setting('idle_in_transaction_session_timeout') LIKE '%001ms'"
            + " OR current_setting('application_name') LIKE '% " + LeaseLabel.BEGINNING + "%'"
            + " OR current_setting('" + MARK + "', true) = 'on')";

    /** A commit that is ended while it waits for the synchronous replica would count without it. */
    private static final String END_SESSIONS =
            "SELECT CAST(pid AS text), CAST(pg_terminate_backend(pid) AS text) FROM pg_stat_activity"
                    + " WHERE application_name LIKE ? AND datname = current_database() AND state <> 'idle'"
                    + " AND NOT (state = 'active' AND (query LIKE '%COMMIT' OR wait_event IS NOT DISTINCT FROM 'SyncRep'))"
                    + " AND (pg_has_role(usesysid, 'USAGE') OR pg_has_role('pg_signal_backend', 'USAGE'))";

    /** Returns only a boolean, so that the driver sends it together with the next statement. */
    private static final String LIMITS = "concat("
            + "set_config('idle_in_transaction_session_timeout', '#', true), set_config('lock_timeout', '#', true), "
            + PostgresSettings.DURABILITY + ") IS NULL";

    private static final int MOST_SECONDS = Integer.MAX_VALUE / 1_000;
    private static final int MOST_BEGINNINGS = 100;

    private static final Map<Integer, String> ISOLATIONS = Map.of(
            Connection.TRANSACTION_READ_UNCOMMITTED, "SET TRANSACTION ISOLATION LEVEL READ UNCOMMITTED",
            Connection.TRANSACTION_READ_COMMITTED, "SET TRANSACTION ISOLATION LEVEL READ COMMITTED",
            Connection.TRANSACTION_REPEATABLE_READ, "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ",
            Connection.TRANSACTION_SERIALIZABLE, "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE");

    private final PostgresCommit joinedCommits = new PostgresCommit();

    /** Emptied when it is full, because the ids of leases and the names of connections have no bound. */
    private final Map<Beginning, String> beginnings = new ConcurrentHashMap<>();

    private volatile boolean hasNamelessSessions;

    /** All that the first statements of a turn depend on. */
    private record Beginning(int idleSeconds, @Nullable String lease, String applicationName) {

        String sql(boolean limitsTcp) {
            long millis = Math.min(MOST_SECONDS, idleSeconds) * 1_000L;
            String mark = lease == null
                    ? MARK + " = 'on'"
                    : "application_name = '" + LeaseLabel.after(applicationName, lease) + "'";
            return "SET LOCAL " + mark + "; SET LOCAL idle_in_transaction_session_timeout = " + (millis + 1)
                    + (limitsTcp ? "; SET LOCAL tcp_user_timeout = " + millis : "");
        }
    }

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
            String lease = turn.shortLease();
            Beginning beginning = new Beginning(idleSeconds, lease, lease == null ? "" : applicationNameOf(connection));
            String sql = beginnings.get(beginning);
            if (sql == null) { // the driver parses the version each time
                sql = beginning.sql(connection.getMetaData().getDatabaseMajorVersion() >= 12);
                if (beginnings.size() >= MOST_BEGINNINGS) {
                    beginnings.clear();
                }
                beginnings.put(beginning, sql);
            }
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                statement.execute();
            }
        }
    }

    /** The driver knows it. Behind PgBouncer, it only learns it when the first label has ended. */
    private String applicationNameOf(Connection connection) throws SQLException {
        String known = Objects.requireNonNullElse(connection.getClientInfo("ApplicationName"), "");
        if (!known.isEmpty() || hasNamelessSessions) {
            return known;
        }
        try (Statement statement = connection.createStatement();
                ResultSet answer = statement.executeQuery("SHOW application_name")) {
            String name = answer.next() ? answer.getString(1) : "";
            hasNamelessSessions = name.isEmpty();
            return name;
        }
    }

    /** The last column of a query that gives the last statements and the commit their limits. */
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
                () -> "SELECT " + IS_MARKED + ", " + turn.reachesDatabase() + ", " + limitsOf(turn) + "; "
                        + String.join("; ", texts));
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            turn.bind(statement, values);
            statement.execute();
            ResultSet checks = statement.getResultSet();
            if (!checks.next() || (turn.hasMethod() && !checks.getBoolean(1))) {
                throw new BrokenTransactionException(child);
            }
            if (!checks.getBoolean(2)) {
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
    public void rollBackTurnsOf(String shortLease, Lookup server, Consumer<String> execute) {
        server.pairs(Sql.of(END_SESSIONS, "% " + LeaseLabel.of(shortLease)));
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
