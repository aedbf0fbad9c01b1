package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.MysqlDialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.SqlFailure;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Asks the server about its sessions, which needs no right. Any thread. */
public record Sessions(Statements statements) {

    private static final int SECONDS = 2;
    private static final int NO_SUCH_THREAD = 1094;

    private static final String READ_ONLY_OF_MYSQL = "SHOW VARIABLES WHERE Variable_name IN"
            + " ('read_only', 'innodb_read_only', 'tx_read_only', 'transaction_read_only')";

    /**
     * What the primary says about some sessions.
     *
     * @param scope that of the store's own session. Null behind a pooler, which gives the drivers ids of its own
     * @param server tells it from other servers
     * @param uptime how long it has run at most, where {@code server} does not change with a restart
     * @param missing those of the sessions whose ids it certainly does not have
     */
    public record Listing(
            @Nullable String scope, String server, @Nullable Duration uptime, Set<DriverSession> missing) {}

    /** Counts the connections of the store that have broken or fallen silent. */
    public long lostByStore() {
        return statements.lostConnections.get();
    }

    public boolean canBeListed() {
        return statements.dialect() == Dialect.POSTGRESQL || statements.dialect() == Dialect.MYSQL;
    }

    /** Asks the primary. Empty while the store is still connected to a former one. */
    public Optional<Listing> list(Collection<DriverSession> sessions) {
        String sql = "SELECT " + statements.transactions().identity()
                + (statements.dialect() == Dialect.POSTGRESQL
                        ? ", pg_backend_pid() WHERE NOT pg_is_in_recovery()"
                        : ", CONNECTION_ID() FROM DUAL WHERE " + MysqlDialect.IS_PRIMARY);
        return statements
                .of(ConnectionPurpose.CHECK, SECONDS)
                .query(
                        sql,
                        (row, number) ->
                                listOn(row.getStatement().getConnection(), row.getString(1), row.getLong(2), sessions))
                .stream()
                .findFirst();
    }

    /** Asks all on one connection, so that the answers are of one server. */
    private Listing listOn(Connection connection, String server, long ownId, Collection<DriverSession> sessions)
            throws SQLException {
        Connection physical = DriverSession.physical(connection);
        DriverSession own = physical == null ? null : DriverSession.of(physical);
        if (own == null || own.id() != ownId) {
            return new Listing(null, server, null, Set.of());
        }
        boolean postgres = statements.dialect() == Dialect.POSTGRESQL;
        Set<Long> listed = numbers(
                connection,
                postgres ? "SELECT pid FROM pg_stat_activity" : "SELECT id FROM information_schema.processlist",
                1);
        Set<DriverSession> missing = new HashSet<>();
        for (DriverSession session : sessions) {
            if (session.scope().equals(own.scope())
                    && !listed.contains(session.id())
                    && (postgres || isUnknownThread(connection, session.id()))) {
                missing.add(session);
            }
        }
        Duration uptime = postgres
                ? null
                : numbers(connection, "SHOW GLOBAL STATUS LIKE 'Uptime'", 2).stream()
                        .map(seconds -> Duration.ofSeconds(seconds + 1))
                        .findFirst()
                        .orElse(null);
        return new Listing(own.scope(), server, uptime, missing);
    }

    private static Set<Long> numbers(Connection connection, String sql, int column) throws SQLException {
        Set<Long> all = new HashSet<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                all.add(rows.getLong(column));
            }
        }
        return all;
    }

    /**
     * MySQL's list leaves out the sessions of other users, and so may leave out one that runs a routine of another
     * definer. A request for the plan of such a session is refused with another error.
     */
    private static boolean isUnknownThread(Connection connection, long id) throws SQLException {
        boolean mariaDb = connection.getMetaData().getDatabaseProductVersion().contains("MariaDB");
        try {
            Sql.execute(connection, (mariaDb ? "SHOW EXPLAIN FOR " : "EXPLAIN FOR CONNECTION ") + id);
            return false;
        } catch (SQLException e) {
            if (SqlFailure.of(e).isPassing()) {
                throw e;
            }
            return e.getErrorCode() == NO_SUCH_THREAD;
        }
    }

    /** Whether a connection that has no transaction refuses all writes. */
    public static boolean isReadOnly(Connection connection) throws SQLException {
        Dialect dialect = Dialect.of(connection).orElse(Dialect.H2);
        if (dialect != Dialect.MYSQL) {
            return dialect == Dialect.POSTGRESQL
                    && "on".equals(Sql.ask(connection, "current_setting('transaction_read_only')"));
        }
        try (Statement statement = connection.createStatement();
                ResultSet settings = statement.executeQuery(READ_ONLY_OF_MYSQL)) {
            while (settings.next()) {
                if (!"OFF".equals(settings.getString(2))) {
                    return true;
                }
            }
            return false;
        }
    }
}
