package io.github.distributedsupervisor.boot.internal.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Asks the server about its sessions. A user needs no right to see its own. Any thread. */
public record Sessions(Statements statements) {

    private static final int SECONDS = 2;

    private static final String OF_POSTGRESQL = "SELECT pid, CASE WHEN state = 'active'"
            + " AND backend_type = 'client backend' AND wait_event_type IS DISTINCT FROM 'Client'"
            + " THEN floor(extract(epoch FROM clock_timestamp() - query_start)) ELSE -1 END, pg_backend_pid()"
            + " FROM pg_stat_activity WHERE datname = current_database() AND NOT pg_is_in_recovery()";

    private static final String OF_MYSQL = "SELECT id, IF(command IN ('Query', 'Execute', 'Bulk_execute'), time, -1),"
            + " CONNECTION_ID() FROM information_schema.processlist WHERE CONCAT(@@read_only) IN ('0', 'OFF')";

    private static final String READ_ONLY_OF_MYSQL = "SHOW VARIABLES WHERE Variable_name IN"
            + " ('read_only', 'innodb_read_only', 'tx_read_only', 'transaction_read_only')";

    /**
     * The sessions that the store sees.
     *
     * @param scope that of its {@link DriverSession}. Null behind a pooler, which gives the drivers ids of its own
     * @param secondsById how long the statement of each session has run, or -1 without one
     */
    public record Listing(@Nullable String scope, Map<Long, Long> secondsById) {

        public boolean covers(DriverSession session) {
            return session.scope().equals(scope);
        }

        public boolean lacks(DriverSession session) {
            return covers(session) && !secondsById.containsKey(session.id());
        }

        public boolean worksFor(DriverSession session) {
            return secondsById.getOrDefault(session.id(), -1L) >= 0;
        }

        public boolean hasStatementOf(long seconds) {
            return secondsById.values().stream().anyMatch(each -> each >= seconds);
        }
    }

    private record Found(long id, long seconds, @Nullable String scope) {}

    /** Counts the connections of the store that have broken or fallen silent. */
    public long lostByStore() {
        return statements.lostConnections.get();
    }

    public boolean canBeListed() {
        return statements.dialect() == Dialect.POSTGRESQL || statements.dialect() == Dialect.MYSQL;
    }

    /** Lists the sessions of the primary. Empty while the store is still connected to a former one. */
    public Optional<Listing> list() {
        List<Found> all = statements
                .of(Purpose.CHECK, SECONDS)
                .query(statements.dialect() == Dialect.POSTGRESQL ? OF_POSTGRESQL : OF_MYSQL, (row, number) -> {
                    DriverSession own = DriverSession.of(row.getStatement().getConnection());
                    String scope = own != null && own.id() == row.getLong(3) ? own.scope() : null;
                    return new Found(row.getLong(1), row.getLong(2), scope);
                });
        Map<Long, Long> byId = all.stream().collect(Collectors.toMap(Found::id, Found::seconds, Math::max));
        return all.stream().findFirst().map(any -> new Listing(any.scope(), byId));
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
