package io.github.distributedsupervisor.boot.internal.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Asks the server about its sessions. A user needs no right to see its own. Any thread. */
public record Sessions(Statements statements) {

    private static final int SECONDS = 2;

    private static final String OF_POSTGRESQL = "SELECT pid, concat(extract(epoch FROM backend_start)), current_user,"
            + " state LIKE 'idle%' AND state_change < clock_timestamp() - INTERVAL '2' SECOND, pg_backend_pid()"
            + " FROM pg_stat_activity WHERE datname = current_database() AND NOT pg_is_in_recovery()";

    private static final String OF_MYSQL = "SELECT id, CONCAT_WS(' ', host, @@hostname, @@port), CURRENT_USER(),"
            + " command = 'Sleep' AND time >= 2, CONNECTION_ID()"
            + " FROM information_schema.processlist WHERE CONCAT(@@read_only) IN ('0', 'OFF')";

    private static final String READ_ONLY_OF_MYSQL = "SHOW VARIABLES WHERE Variable_name IN"
            + " ('read_only', 'innodb_read_only', 'tx_read_only', 'transaction_read_only')";

    /**
     * A session on the server.
     *
     * @param origin tells it from a session with the same id after a failover
     * @param viewer the user who has seen it
     * @param idle whether it has certainly run nothing for two seconds
     */
    public record Session(String origin, String viewer, boolean idle) {}

    /** The sessions that a user sees. It has none behind a pooler, which gives the drivers ids of its own. */
    public record Listing(String viewer, Map<Long, Session> byId) {}

    private record Found(long id, Session session, boolean direct) {}

    public boolean canBeListed() {
        return statements.dialect() == Dialect.POSTGRESQL || statements.dialect() == Dialect.MYSQL;
    }

    /** Lists the sessions of the primary. Empty while the store is still connected to a former one. */
    public Optional<Listing> list(ToLongFunction<Connection> idInDriver) {
        List<Found> all = statements
                .of(Purpose.CHECK, SECONDS)
                .query(statements.dialect() == Dialect.POSTGRESQL ? OF_POSTGRESQL : OF_MYSQL, (row, number) -> {
                    Connection own = row.getStatement().getConnection().unwrap(Connection.class);
                    Session session = new Session(row.getString(2), row.getString(3), row.getBoolean(4));
                    return new Found(row.getLong(1), session, row.getLong(5) == idInDriver.applyAsLong(own));
                });
        Map<Long, Session> byId = all.stream().collect(Collectors.toMap(Found::id, Found::session, (one, same) -> one));
        return all.stream()
                .findFirst()
                .map(any -> any.direct() ? new Listing(any.session().viewer(), byId) : new Listing("", Map.of()));
    }

    /** Whether a connection that has no transaction refuses all writes. */
    public static boolean isReadOnly(Connection connection) throws SQLException {
        Dialect dialect = Dialect.of(connection).orElse(Dialect.H2);
        if (dialect != Dialect.MYSQL) {
            return dialect == Dialect.POSTGRESQL
                    && "on".equals(Connector.ask(connection, "current_setting('transaction_read_only')"));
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
