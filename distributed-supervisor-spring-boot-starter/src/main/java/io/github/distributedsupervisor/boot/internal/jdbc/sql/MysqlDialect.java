package io.github.distributedsupervisor.boot.internal.jdbc.sql;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.turn.transactions.BrokenTransactionException;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Turns and messages on MySQL and MariaDB. Rows are changed by their primary keys alone, because InnoDB locks all that
 * a change reads, and the gaps too. Druid's SQL firewall refuses versioned comments, a savepoint in SQL, and the
 * variable {@code datadir}, so no statement has these.
 */
public final class MysqlDialect extends TransactionDialect {

    /** Aurora marks a reader with the second variable alone. Newer versions of MariaDB have words for the first. */
    public static final String IS_PRIMARY = "(CONCAT(@@read_only) IN ('0', 'OFF') AND @@innodb_read_only = 0)";

    /** It ends with its transaction. After a deadlock, the next statement would silently begin another one. */
    private static final String SAVEPOINT = "distributed_supervisor_turn";

    private static final ThreadLocal<@Nullable Savepoint> OF_TURN = new ThreadLocal<>();
    private static final int NO_SUCH_SAVEPOINT = 1305;

    /** Whether a driver ignores {@code releaseSavepoint}, as Connector/J 8.0 does. Druid's firewall refuses the SQL. */
    private static final AtomicBoolean RELEASES_BY_SQL = new AtomicBoolean();

    private static final String VARIABLES =
            "SHOW VARIABLES WHERE Variable_name IN ('version', 'server_uuid', 'idle_transaction_timeout')";

    /** The highest limit that a server on Windows accepts. */
    private static final int MOST_SECONDS = Integer.MAX_VALUE / 1_000;

    /** No server has this limit by chance. */
    private static final int PROBE_SECONDS = 4_321;

    /** MariaDB turns a list of 1,000 values into a join, which may read the whole table. */
    private static final int LONGEST_LIST = 500;

    /** Those of {@link #VARIABLES} that the server has. A driver may report the version of a proxy instead. */
    private final Map<String, String> variables;

    private final String keep;
    private final String restore;
    private final String limitIdling;
    private final String limitAll;

    MysqlDialect(Map<String, String> variables) {
        this.variables = variables;
        // No setting ends with a transaction. The session keeps its own values in variables, which saves a round trip.
        this.keep = eachLimit("@supervisor_# = @@SESSION.#");
        this.restore = "SET " + eachLimit("SESSION # = @supervisor_#, @supervisor_# = NULL");
        this.limitIdling = eachIdleLimit("SESSION # = ?");
        this.limitAll = eachLimit("SESSION # = ?");
    }

    @Override
    public TransactionDialect fittedTo(Lookup server) {
        return new MysqlDialect(server.pairs(Sql.of(VARIABLES)));
    }

    /** Servers that are too old for transactional children wait instead. */
    @Override
    public String lockOrSkip() {
        return MysqlRequirements.supports(variables.getOrDefault("version", "")) ? super.lockOrSkip() : " FOR UPDATE";
    }

    /** A host that stops reading a large result is not idle. MariaDB's own limits override {@code wait_timeout}. */
    private String eachIdleLimit(String text) {
        List<String> ofMariaDb = List.of(
                "idle_transaction_timeout", "idle_write_transaction_timeout", "idle_readonly_transaction_timeout");
        return Sql.each(List.of("wait_timeout", "net_write_timeout"), text)
                + (variables.containsKey("idle_transaction_timeout") ? ", " + Sql.each(ofMariaDb, text) : "");
    }

    private String eachLimit(String text) {
        return Sql.each(List.of("innodb_lock_wait_timeout", "lock_wait_timeout"), text) + ", " + eachIdleLimit(text);
    }

    private static String withTime(String limits, Duration time) {
        return limits.replace(
                "?", Long.toString(Math.min(MOST_SECONDS, time.plusMillis(999).toSeconds())));
    }

    /** Names the server, because one transaction can write to all its databases. */
    @Override
    public String identity() {
        return "HEX(CONCAT_WS(' ', @@hostname, @@port, @@pid_file, @@GLOBAL.server_id"
                + (variables.containsKey("server_uuid") ? ", @@server_uuid))" : "))");
    }

    @Override
    Sql schemaOf(String table) {
        return Sql.of("SELECT DATABASE()");
    }

    @Override
    public String quoted(String name) {
        return '`' + name.replace("`", "``") + '`';
    }

    @Override
    public Sql existenceOf(String table) {
        return inCatalog("1", "tables", table);
    }

    /** Selects what a view of the catalog has about a table. */
    static Sql inCatalog(String columns, String view, String table) {
        String schema = Tables.schemaOf(table);
        return Sql.of(
                        "SELECT " + columns + " FROM information_schema." + view + " WHERE table_name = ?",
                        Tables.withoutSchema(table))
                .and(schema == null ? Sql.of("table_schema = DATABASE()") : Sql.of("table_schema = ?", schema));
    }

    @Override
    public boolean isReplica(Connection connection) throws SQLException {
        return "0".equals(Sql.ask(connection, IS_PRIMARY));
    }

    @Override
    public void requireSafeServer(String need, Lookup server, Tables tables) {
        new MysqlRequirements(need, server).check(tables);
    }

    @Override
    public void requireLimits(String need, Connection connection) throws SQLException {
        Sql.execute(connection, "SET " + keep + ", " + withTime(limitAll, Duration.ofSeconds(PROBE_SECONDS)));
        String ignored;
        try {
            ignored = Sql.ask(
                    connection, "CONCAT_WS(', ', " + eachLimit("IF(@@# = " + PROBE_SECONDS + ", NULL, '#')") + ")");
        } finally {
            Sql.execute(connection, restore);
        }
        if (!"".equals(ignored)) {
            throw new InvalidSupervisorSetupException(
                    need + ", but its connections ignore a change of " + ignored
                            + ", as some proxies do. A paused node would keep its locks for hours.",
                    "Connect to the server directly, or through a proxy that passes the settings of a session on.");
        }
        if (!releasesSavepoints(connection)) {
            RELEASES_BY_SQL.set(true);
        }
    }

    private static boolean releasesSavepoints(Connection connection) {
        try {
            Savepoint probe = connection.setSavepoint("distributed_supervisor_probe");
            connection.releaseSavepoint(probe);
            connection.releaseSavepoint(probe);
            return false;
        } catch (SQLException expected) {
            return true;
        }
    }

    @Override
    public void begin(Connection connection, TurnWriter turn, int idleSeconds) throws SQLException {
        String label = label(turn, "GET_LOCK(#, 0)");
        if (turn.hasMethod()) {
            Sql.execute(
                    connection, "SET " + keep + ", " + withTime(limitIdling, Duration.ofSeconds(idleSeconds)) + label);
            OF_TURN.set(connection.setSavepoint(SAVEPOINT));
        } else {
            Sql.execute(connection, "SET " + keep + ", " + withTime(limitAll, turn.lease()) + label);
        }
    }

    /** A session shows its {@link LeaseLabel} by a named lock that no other wants. Returns further assignments for a {@code SET}. */
    private static String label(TurnWriter turn, String call) {
        String lease = turn.shortLease();
        return lease == null ? "" : ", @supervisor_label = " + call.replace("#", lockOf(lease, "CONNECTION_ID()"));
    }

    private static String lockOf(String lease, String session) {
        return "CONCAT('" + LeaseLabel.of(lease) + "-', " + session + ")";
    }

    /** Each {@code KILL} asks for the holder again, because this process may have paused since its query. */
    @Override
    public void rollBackTurnsOf(String shortLease, Lookup server, Consumer<String> execute) {
        String sessions = "SELECT id, command FROM information_schema.processlist WHERE IS_USED_LOCK("
                + lockOf(shortLease, "id") + ") = id AND UPPER(COALESCE(info, '')) <> 'COMMIT'";
        for (String id : server.pairs(Sql.of(sessions)).keySet()) {
            execute.accept("KILL IS_USED_LOCK(" + lockOf(shortLease, id) + ")");
        }
    }

    @Override
    public List<Integer> write(Connection connection, TurnWriter turn, List<Sql> changes, String child)
            throws SQLException {
        if (turn.hasMethod()) {
            requireSameTransaction(connection, child);
            Sql.execute(connection, "SET " + withTime(limitAll, turn.lease()));
        }
        return super.write(connection, turn, changes, child);
    }

    private static void requireSameTransaction(Connection connection, String child) throws SQLException {
        try {
            if (RELEASES_BY_SQL.get()) {
                Sql.execute(connection, "RELEASE SAVEPOINT " + SAVEPOINT);
            } else {
                connection.releaseSavepoint(Objects.requireNonNull(OF_TURN.get()));
            }
        } catch (SQLException e) {
            if (e.getErrorCode() != NO_SUCH_SAVEPOINT) {
                throw e;
            }
            throw new BrokenTransactionException(
                    child,
                    "its transaction has ended in the middle of its method. Either its code has caught a deadlock"
                            + " or rolled back the connection, which has undone its earlier SQL: let that exception pass."
                            + " Or a statement has committed that SQL, as TRUNCATE, CREATE, ALTER, ANALYZE, LOCK TABLES and"
                            + " START TRANSACTION do: run it outside the child");
        }
    }

    @Override
    public void restore(Connection connection, TurnWriter turn) throws SQLException {
        OF_TURN.remove();
        Sql.execute(connection, restore + label(turn, "RELEASE_LOCK(#), @supervisor_label = NULL"));
    }

    /** Counts the statements of the session, because only an administrator may ask about a transaction. */
    @Override
    public Long writesSoFar(Connection connection) throws SQLException {
        long sum = 0;
        try (Statement statement = connection.createStatement();
                ResultSet counts = statement.executeQuery(
                        "SHOW SESSION STATUS WHERE Variable_name IN ('Com_insert', 'Com_insert_select', 'Com_replace', 'Com_replace_select',"
                                + " 'Com_update', 'Com_update_multi', 'Com_delete', 'Com_delete_multi', 'Com_load', 'Com_truncate')")) {
            while (counts.next()) {
                sum += counts.getLong(2);
            }
        }
        return sum;
    }

    @Override
    public boolean hasWritten(Connection connection, @Nullable Long writesBefore) throws SQLException {
        return !writesSoFar(connection).equals(writesBefore);
    }

    @Override
    public String sendingIf(String condition) {
        return " FROM DUAL WHERE " + condition;
    }

    /** The id is unsigned, and only a literal carries that in each driver. */
    @Override
    public String restoringLastId(Lookup session) {
        String id = session.pairs(Sql.of("SELECT 'id', LAST_INSERT_ID()")).get("id");
        return "SELECT LAST_INSERT_ID(" + new BigInteger(Objects.requireNonNull(id)) + ")";
    }

    @Override
    public boolean restartsUnnoticed() {
        return true;
    }

    /** That depends on the driver's {@code useAffectedRows}. */
    @Override
    public boolean countsUnchangedRows() {
        return false;
    }

    @Override
    public String updateByIds(String table) {
        return "UPDATE " + table + " FORCE INDEX (PRIMARY)";
    }

    /** Only the form for several tables takes a hint. */
    @Override
    public String deleteByIds(String table) {
        return "DELETE " + table + " FROM " + table + " FORCE INDEX (PRIMARY)";
    }

    /** A deletion that reads only the id scans a small table despite the hint, and so locks the rows of others. */
    @Override
    public String whereAnyMessage() {
        return " WHERE CHAR_LENGTH(receiver) >= 0";
    }

    @Override
    public Sql anyOf(String column, Sql.ArrayOf values) {
        return in(column, "?", List.of((Object[]) values.elements()));
    }

    @Override
    public Sql isOneOf(List<StoredMessage> messages) {
        return in(
                "(id, due_since)",
                "(?, ?)",
                messages.stream()
                        .map(each -> List.of(each.id(), each.dueSince()))
                        .toList());
    }

    private static <T> Sql in(String columns, String marks, List<T> values) {
        StringJoiner lists = new StringJoiner(" OR ", "(", ")").setEmptyValue("id IS NULL");
        for (int left = values.size(); left > 0; left -= LONGEST_LIST) {
            lists.add(columns + " IN (" + Sql.repeated(marks, Math.min(left, LONGEST_LIST)) + ")");
        }
        return new Sql(lists.toString(), values);
    }
}
