package io.github.distributedsupervisor.boot.internal.jdbc.checks;

import io.github.distributedsupervisor.boot.internal.DaemonThread;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Connector;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Link;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Pools;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.StoreConnections;
import io.github.distributedsupervisor.boot.internal.jdbc.rows.ChildColumns;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.rows.StoreBusyException;
import io.github.distributedsupervisor.internal.support.LogText;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;

/**
 * Proves at the start that the statements of the store commit: it inserts a row, reads it through another connection, and
 * deletes it. Only a row that stays invisible fails the start. A database that is locked or read-only proves nothing.
 */
public final class CommitCheck {

    private static final Logger LOGGER = LogText.logger(CommitCheck.class);

    /** No supervisor has this name, so no node reads the row. */
    private static final Owner OWNER = new Owner("~commit-check", "~commit-check");

    private static final int SECONDS = 3;

    /** The application may read from a replica. */
    private static final long LAG_MILLIS = 2_000;

    private static final long PAUSE_MILLIS = 100;

    private final Statements statements;
    private final Connector connector;
    private final String table;
    private final String name = UUID.randomUUID().toString();

    public CommitCheck(Statements statements, Connector connector, String table) {
        this.statements = statements;
        this.connector = connector;
        this.table = table;
    }

    public void run() {
        boolean visible;
        try {
            insert();
            try {
                visible = isVisible();
            } finally {
                delete();
            }
        } catch (DataAccessException | StoreBusyException | SQLException | ExecutionException e) {
            LOGGER.warn(
                    "This node starts without having checked that its writes to the table '{}' are committed: {}",
                    table,
                    NestedExceptionUtils.getMostSpecificCause(e).getMessage());
            return;
        }
        if (!visible) {
            throw new InvalidSupervisorSetupException(
                    "This node has written a row into the table '" + table + "', but another connection does not see"
                            + " it. Either the write was not committed, so that all children would be lost, or the"
                            + " connections do not lead to the same data.",
                    "Check that no wrapper of the DataSource, proxy or initial statement keeps connections in a"
                            + " transaction, that reads go to the primary database, and that no trigger, policy or"
                            + " engine drops rows. Or give the store a plain pool of its own: a DataSource with"
                            + " @Bean(name = \"" + Pools.STORE_BEAN + "\", defaultCandidate = false).");
        }
    }

    private void insert() {
        StoredChild row = new StoredChild(name, "none", Phase.REMOVED.name(), true, 0, 0, new byte[1]);
        statements
                .of(ConnectionPurpose.WRITE, SECONDS)
                .touch(
                        "INSERT INTO " + table + ChildColumns.columns() + " VALUES (" + ChildColumns.marks() + ")",
                        OWNER.key(),
                        name,
                        ChildColumns.now(),
                        ChildColumns.valuesOf(row));
    }

    /** Also deletes the rows of nodes that ended during their check. */
    private void delete() {
        try {
            statements
                    .of(ConnectionPurpose.WRITE, SECONDS)
                    .touch(
                            "DELETE FROM " + table + Owner.WHERE + " AND (child_name = ? OR updated_at < ?)",
                            OWNER.key(),
                            name,
                            Timestamp.from(Instant.now().minus(Duration.ofDays(7))));
        } catch (DataAccessException | StoreBusyException e) {
            LOGGER.info("The row '{}' of a check stays in the table '{}': {}", name, table, e.getMessage());
        }
    }

    /** A borrowed connection may be the one that has written the row. Of two that are open together, one is not. */
    private boolean isVisible() throws SQLException, ExecutionException {
        Link reader = connector.borrow();
        try {
            return sees(reader) && (!connector.lendsForChildren() || secondSees());
        } finally {
            reader.close();
        }
    }

    /** On a thread of its own, because a pool with a single connection would keep the start waiting. */
    private boolean secondSees() throws ExecutionException {
        FutureTask<Boolean> reading = new FutureTask<>(() -> {
            Link reader = connector.open();
            try {
                return sees(reader);
            } finally {
                reader.close();
            }
        });
        DaemonThread.create("distributed-supervisor-commit-check", reading).start();
        try {
            return reading.get(2 * LAG_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new ExecutionException("its DataSource has not provided a second connection in time", null);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ExecutionException(e);
        }
    }

    private boolean sees(Link reader) throws SQLException {
        reader.limitAnswers(SECONDS * 1_000);
        Connection connection = reader.connection;
        // PostgreSQL never reads what is not committed, and its pooler would pass the setting on
        if (statements.dialect() == Dialect.POSTGRESQL
                || connection.getTransactionIsolation() != Connection.TRANSACTION_READ_UNCOMMITTED) {
            return awaitRow(connection);
        }
        if (statements.dialect() == Dialect.H2) {
            reader.execute("ROLLBACK"); // the change of the level would commit the row, if this connection wrote it
        }
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        try {
            return awaitRow(connection);
        } finally {
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_UNCOMMITTED);
        }
    }

    private boolean awaitRow(Connection connection) throws SQLException {
        long began = System.nanoTime();
        try (PreparedStatement query =
                connection.prepareStatement("SELECT 1 FROM " + table + Owner.WHERE + " AND child_name = ?")) {
            query.setString(1, OWNER.cluster());
            query.setString(2, OWNER.supervisor());
            query.setString(3, name);
            while (true) {
                boolean last = StoreConnections.millisSince(began) >= LAG_MILLIS;
                try (ResultSet rows = query.executeQuery()) {
                    if (rows.next()) {
                        return true;
                    }
                }
                if (last) {
                    return false;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
            }
        }
    }
}
