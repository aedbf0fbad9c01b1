package io.github.distributedsupervisor.boot.internal.jdbc.members;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Sessions;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.MysqlDialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.LeaseRow;
import io.github.distributedsupervisor.internal.records.LeaseStore;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessResourceFailureException;

/** The short leases of one supervisor, as further rows of {@code supervisor_group}. See {@link LeaseColumns}. */
public final class JdbcLeaseStore implements LeaseStore {

    private static final String COLUMNS = JdbcGroupStore.VALUES + ", supervisor_name";

    /** MySQL's error for a change on a server with {@code read_only}. */
    private static final int READ_ONLY = 1290;

    private final Statements statements;
    private final Statements.Runner changes;
    private final Statements.Runner renewals;
    private final Sessions sessions;
    private final Dialect dialect;
    private final String table;
    private final Owner owner;
    private final String key;
    private final String update;
    private final String select;

    private long lostConnections;

    /** What the last reading has said about its server; null if it has failed. */
    private @Nullable String server;

    /** Either a lease or the list. */
    private record Found(@Nullable LeaseRow lease, @Nullable Group list, String server) {}

    /** Does not connect yet. */
    public JdbcLeaseStore(Statements statements, int seconds, Tables tables, Owner owner) {
        this.statements = statements;
        this.changes = statements.of(ConnectionPurpose.MEMBERSHIP, seconds);
        this.renewals = statements.frequent(seconds);
        this.sessions = new Sessions(statements);
        this.dialect = statements.dialect();
        this.table = tables.group();
        this.owner = owner;
        this.key = LeaseColumns.clusterOf(owner);
        this.update = "UPDATE " + table + " SET beat = ?, lease_millis = ?, nodes = ?" + Owner.WHERE + " AND beat < ?";
        this.select =
                selecting(0, table) + Owner.WHERE + " UNION ALL " + selecting(1, table) + " WHERE cluster_name = ?";
    }

    private String selecting(int isLease, String source) {
        String aboutServer = switch (dialect) {
            case POSTGRESQL -> "extract(epoch FROM pg_postmaster_start_time())";
            case MYSQL -> MysqlDialect.IS_PRIMARY;
            case H2 -> "1";
        };
        return "SELECT " + COLUMNS + ", " + isLease + ", " + aboutServer + " FROM " + source;
    }

    @Override
    public Reading begin(LeaseRow first) {
        String insert = "INSERT INTO " + table + " (beat, lease_millis, nodes, cluster_name, supervisor_name)"
                + " VALUES (?, ?, ?, ?, ?)" + dialect.unlessPresent("cluster_name, supervisor_name");
        return reading(() -> {
            changes.write(insert, valuesOf(first));
            return read();
        });
    }

    @Override
    public Reading renew(LeaseRow next) {
        return reading(() -> {
            if (dialect == Dialect.POSTGRESQL) {
                return renewOnPostgres(next);
            }
            renewals.touch(update, valuesOf(next), next.beat());
            return read();
        });
    }

    /**
     * The query sees the table as it was before the change, and so would show a row that another process has deleted meanwhile. The
     * row of this lease therefore comes from the change.
     */
    private List<Found> renewOnPostgres(LeaseRow next) {
        String sql = "WITH u AS (" + update
                + " AND set_config('synchronous_commit', 'off', true) IS NOT NULL RETURNING " + COLUMNS + ") " + select
                + " AND (supervisor_name <> ? OR beat >= ?) UNION ALL " + selecting(1, "u");
        return renewals.query(sql, this::found, valuesOf(next), next.beat(), owner.key(), key, next.id(), next.beat());
    }

    private List<Object> valuesOf(LeaseRow row) {
        return List.of(row.beat(), row.endMillis(), LeaseColumns.textOf(row), key, row.id());
    }

    private List<Found> read() {
        return renewals.query(select, this::found, owner.key(), key);
    }

    private Found found(ResultSet row, int number) throws SQLException {
        String aboutServer = row.getString(9);
        if (dialect == Dialect.MYSQL && aboutServer.equals("0")) { // an administrator's account could write there
            throw new SQLException("the server is running with the --read-only option", "HY000", READ_ONLY);
        }
        if (row.getInt(8) == 0) {
            return new Found(null, JdbcGroupStore.groupIn(row, statements), aboutServer);
        }
        LeaseRow lease = LeaseColumns.rowOf(row.getString(7), row.getLong(2), row.getLong(5), row.getString(3));
        return new Found(lease, null, aboutServer);
    }

    /**
     * Also fails once after an interruption that this store has not met itself: another supervisor may have found the connection
     * broken, and a pooler may hide a new server. The database may have lost renewals of the others then.
     */
    private Reading reading(Supplier<List<Found>> statement) {
        long lostBefore = lostConnections;
        String serverBefore = server;
        server = null;
        List<Found> rows;
        try {
            rows = statement.get();
        } finally {
            lostConnections = sessions.lostByStore();
        }
        server = rows.isEmpty() ? serverBefore : rows.get(0).server();
        if (serverBefore != null && (lostConnections != lostBefore || !serverBefore.equals(server))) {
            throw new DataAccessResourceFailureException(
                    "the connection or the server has been replaced since the last renewal of the lease");
        }
        return new Reading(
                rows.stream().map(Found::lease).filter(Objects::nonNull).toList(),
                rows.stream()
                        .map(Found::list)
                        .filter(Objects::nonNull)
                        .findAny()
                        .orElse(Group.NONE));
    }

    @Override
    public boolean end(LeaseRow still) {
        return changes.write("DELETE FROM " + table + Owner.WHERE + " AND beat = ?", key, still.id(), still.beat());
    }

    @Override
    public void withdraw(String id) {
        changes.write("DELETE FROM " + table + Owner.WHERE, key, id);
    }
}
