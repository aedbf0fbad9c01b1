package io.github.distributedsupervisor.boot.internal.jdbc.members;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Sessions;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.MysqlDialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.LeaseRow;
import io.github.distributedsupervisor.internal.records.LeaseStore;
import io.github.distributedsupervisor.internal.support.LogText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.dao.DataAccessResourceFailureException;

/** The short leases of one supervisor, as further rows of {@code supervisor_group}. See {@link LeaseColumns}. */
public final class JdbcLeaseStore implements LeaseStore {

    private static final Logger LOGGER = LogText.logger(JdbcLeaseStore.class);

    private static final String COLUMNS = JdbcGroupStore.VALUES + ", supervisor_name";

    /** They end with the transaction. In a table with many dead rows, the planner would rather sort them all, or scan it. */
    private static final String FOR_RENEWAL = "SELECT concat(set_config('synchronous_commit', 'off', true),"
            + " set_config('enable_sort', 'off', true), set_config('enable_seqscan', 'off', true)) IS NULL";

    /** MySQL's error for a change on a server with {@code read_only}. */
    private static final int READ_ONLY = 1290;

    private final Statements statements;
    private final Statements.Runner runner;
    private final Statements.Runner checks;
    private final Sessions sessions;
    private final Dialect dialect;
    private final String table;
    private final Owner owner;
    private final String key;
    private final String update;
    private final Sql select;
    private final String renewalOnPostgres;

    private long lostConnections;

    /** What the last reading has said about its server; null if it has failed. */
    private @Nullable String server;

    /** Either a lease or the list. */
    private record Found(@Nullable LeaseRow lease, @Nullable Group list, String server) {

        boolean isBehind(LeaseRow next) {
            return lease != null && lease.id().equals(next.id()) && lease.beat() < next.beat();
        }
    }

    /** Does not connect yet. */
    public JdbcLeaseStore(Statements statements, int seconds, Tables tables, Owner owner) {
        this.statements = statements;
        this.runner = statements.of(ConnectionPurpose.MEMBERSHIP, seconds);
        this.checks = statements.of(ConnectionPurpose.CHECK);
        this.sessions = new Sessions(statements);
        this.dialect = statements.dialect();
        this.table = tables.group();
        this.owner = owner;
        this.key = LeaseColumns.clusterOf(owner);
        this.update = "UPDATE " + table + " SET beat = ?, lease_millis = ?, nodes = ?" + Owner.WHERE + " AND beat < ?";
        this.select = Sql.of(
                selecting(0, table) + Owner.WHERE + " UNION ALL " + selecting(1, table) + " WHERE cluster_name = ?",
                owner.key(),
                key);
        this.renewalOnPostgres = renewalOnPostgres();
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
            runner.write(insert, valuesOf(first));
            return runner.query(select.text(), this::found, select.values());
        });
    }

    @Override
    public Reading renew(LeaseRow next) {
        return reading(() -> {
            if (dialect == Dialect.POSTGRESQL) {
                Sql renewal = Sql.of(
                        renewalOnPostgres,
                        key,
                        key,
                        valuesOf(next),
                        next.beat(),
                        next.id(),
                        owner.key(),
                        owner.supervisor());
                List<Found> rows = runner.queryWith(FOR_RENEWAL, renewal, this::found);
                if (rows.stream().noneMatch(row -> row.isBehind(next))) {
                    return rows;
                }
            }
            return runner.queryAfter(Sql.of(update, valuesOf(next), next.beat()), select, this::found);
        });
    }

    /**
     * Changes and reads in one statement. If another session has changed or deleted the row meanwhile, it changes nothing, and shows
     * the row as it was.
     *
     * <p>Beside a long transaction, PostgreSQL keeps each version of a row, and a usual query visits all of them. The latest is nearly
     * always the last in the index. So this finds one row after the other by a backward scan that stops at its first match.
     */
    private String renewalOnPostgres() {
        String rows = "SELECT ctid AS place, " + COLUMNS + " FROM " + table + " WHERE cluster_name = ?";
        String last = " ORDER BY supervisor_name DESC LIMIT 1";
        return "WITH RECURSIVE l AS ((" + rows + last + ") UNION ALL SELECT n.* FROM l, LATERAL (" + rows
                + " AND supervisor_name < l.supervisor_name" + last + ") n),"
                + " u AS (" + update + " AND ctid = (SELECT place FROM l WHERE supervisor_name = ?)"
                + " RETURNING " + COLUMNS + ")"
                + " (" + selecting(0, table) + " WHERE cluster_name = ? AND supervisor_name BETWEEN ? AND ?" + last
                + ")"
                + " UNION ALL " + selecting(1, "l")
                + " WHERE supervisor_name IS DISTINCT FROM (SELECT supervisor_name FROM u)"
                + " UNION ALL " + selecting(1, "u");
    }

    private List<Object> valuesOf(LeaseRow row) {
        return List.of(row.beat(), row.endMillis(), LeaseColumns.textOf(row), key, row.id());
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
        return runner.write("DELETE FROM " + table + Owner.WHERE + " AND beat = ?", key, still.id(), still.beat());
    }

    @Override
    public void rollBackTurnsOf(String id) {
        quietly(() ->
                dialect.transactions().rollBackTurnsOf(id, checks::query, sql -> quietly(() -> checks.touch(sql))));
    }

    /** The server ends such a transaction by itself when it has been idle for long enough. */
    private static void quietly(Runnable rollback) {
        try {
            rollback.run();
        } catch (RuntimeException e) {
            LOGGER.debug("Cannot roll back a transaction whose lease has ended", e);
        }
    }

    @Override
    public void withdraw(String id) {
        runner.write("DELETE FROM " + table + Owner.WHERE, key, id);
    }
}
