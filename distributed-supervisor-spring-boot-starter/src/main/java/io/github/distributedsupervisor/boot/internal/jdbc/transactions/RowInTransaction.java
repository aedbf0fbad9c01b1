package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.TablePlace;
import io.github.distributedsupervisor.boot.internal.jdbc.messages.JdbcMessageTable;
import io.github.distributedsupervisor.boot.internal.jdbc.rows.OwnedRowWrites;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.JoinedCommit;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.PostgresCommit;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.SqlFailure;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.TurnWriter;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Row;
import io.github.distributedsupervisor.internal.records.rows.StoreBusyException;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;

/**
 * The statements that the library adds to a transaction of the application.
 *
 * @param hasMethod whether code of the application runs in that transaction
 * @param shortLease see {@link TurnWriter#shortLease}
 * @param texts the statements that were built so far
 */
public record RowInTransaction(
        OwnedRowWrites writes,
        TablePlace place,
        Duration lease,
        boolean hasMethod,
        @Nullable String shortLease,
        Map<Object, String> texts)
        implements TurnStatements, TurnWriter {

    private static final String AS_CONFIRMED = " AND incarnation = ? AND revision = ?";

    public RowInTransaction(OwnedRowWrites writes, TablePlace place, Duration lease, boolean hasMethod) {
        this(writes, place, lease, hasMethod, null, new ConcurrentHashMap<>());
    }

    @Override
    public TurnStatements withoutMethod() {
        return new RowInTransaction(writes, place, lease, false, shortLease, texts);
    }

    @Override
    public TurnStatements under(String id) {
        return new RowInTransaction(writes, place, lease, hasMethod, id, texts);
    }

    @Override
    public @Nullable String isolating(int level) {
        return place.dialect.isolating(level);
    }

    @Override
    public void begin(Connection connection, int idleSeconds) throws SQLException {
        place.dialect.begin(connection, this, idleSeconds);
    }

    @Override
    public boolean write(
            Connection connection,
            String child,
            @Nullable StoredChild row,
            List<StoredReceipt.Key> newKeys,
            List<StoredMessage> handled,
            @Nullable JoinedCommit commit)
            throws SQLException {
        List<Sql> all = new ArrayList<>(2);
        List<Integer> expected = new ArrayList<>(2);
        if (!handled.isEmpty()) {
            all.add(JdbcMessageTable.deletion(writes.statements(), place, handled));
            expected.add(handled.size());
        }
        boolean together = writes.statements().dialect() == Dialect.POSTGRESQL;
        TurnReceipts receipts = row == null ? null : new TurnReceipts(this, row, newKeys);
        if (row != null && receipts != null) {
            String compression = writes.compression().conditionFor(row);
            Sql update = new Sql(
                    text(compression, () -> OwnedRowWrites.updateIn(place.child) + compression + AS_CONFIRMED),
                    writes.valuesOfUpdate(new Row(row, 0), row.incarnation(), row.revision() - 1));
            if (together) {
                receipts.addWith(update, all, expected);
            } else {
                all.add(update);
                expected.add(1);
            }
        }
        connection.clearWarnings();
        try {
            PostgresCommit joined = place.dialect.joinedCommits();
            List<Integer> counts =
                    commit != null && joined != null && joined.isPossible(connection, place.dialect.identity(), this)
                            ? joined.send(connection, this, all, expected, child, commit)
                            : place.dialect.write(connection, this, all, child);
            if (!handled.isEmpty() && counts.get(0) != handled.size()) {
                throw new NotCommittedException("its durable message was delivered or discarded meanwhile");
            }
            boolean written = counts.size() >= expected.size()
                    && counts.subList(0, expected.size()).equals(expected);
            return written && (together || receipts == null || receipts.writeOn(connection));
        } catch (SQLException e) {
            if (place.hasFailedElsewhere(e, handled.isEmpty() ? place.child : place.message)) {
                throw otherDatabase(child, e);
            }
            if (SqlFailure.of(e).refusesRow()) {
                throw new NotCommittedException(
                        "the database has refused to change its row: " + e.getMessage()
                                + (SqlFailure.of(e) == SqlFailure.NO_RIGHT
                                        ? ". The user, and each role that a transaction sets, needs SELECT and UPDATE on "
                                                + place.child + ", SELECT, INSERT and DELETE on " + place.message
                                                + ", and SELECT, INSERT and UPDATE on " + place.receipt
                                        : ""),
                        e);
            }
            throw e;
        }
    }

    @Override
    public String database() {
        return place.database();
    }

    @Override
    public String reachesDatabase() {
        return place.condition();
    }

    @Override
    public void bind(PreparedStatement statement, List<?> values) throws SQLException {
        writes.statements().bind(statement, 1, values);
    }

    @Override
    public void requireDatabase(Connection connection, String child) throws SQLException {
        try {
            if (!place.isReachedBy(connection)) {
                throw otherDatabase(child, null);
            }
        } catch (DataAccessException | StoreBusyException e) {
            throw new NotCommittedException(
                    "the database has restarted, and does not answer yet: " + e.getMessage(), e);
        }
    }

    private static RuntimeException otherDatabase(String child, @Nullable SQLException cause) {
        return TablePlace.otherDatabase("child '" + child + "' has saved nothing", cause);
    }

    /** Stops at a change that finds no row, because that may have locked a gap in which others insert. */
    @Override
    public List<Integer> runEach(Connection connection, List<Sql> changes, String child) throws SQLException {
        List<Integer> counts = new ArrayList<>();
        for (Sql change : changes) {
            int count = writes.statements().runOn(connection, change.and(Sql.of(reachesDatabase(), database())));
            if (count == 0) {
                requireDatabase(connection, child); // the server may be another one since a failover
                count = writes.statements().runOn(connection, change);
            }
            counts.add(count);
            if (count == 0) {
                break;
            }
        }
        return counts;
    }

    /** Called after the commit. Throws an exception if the commit may still be lost. */
    @Override
    public void confirm(Connection connection) throws SQLException {
        place.dialect.confirm(connection);
        writes.statements().forceToDisk(connection);
    }

    @Override
    public void restore(Connection connection) throws SQLException {
        place.dialect.restore(connection, this);
    }
}
