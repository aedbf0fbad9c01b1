package io.github.distributedsupervisor.boot.autoconfigure;

import static io.github.distributedsupervisor.boot.autoconfigure.LeaseStoreContract.ONE;
import static io.github.distributedsupervisor.boot.autoconfigure.LeaseStoreContract.TWO;
import static io.github.distributedsupervisor.boot.autoconfigure.LeaseStoreContract.lease;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.boot.internal.jdbc.JdbcClusterDatabase;
import io.github.distributedsupervisor.boot.internal.jdbc.rows.Compression;
import io.github.distributedsupervisor.boot.internal.jdbc.rows.OwnedRowWrites;
import io.github.distributedsupervisor.boot.internal.jdbc.transactions.RowInTransaction;
import io.github.distributedsupervisor.boot.internal.jdbc.transactions.TurnStatements;
import io.github.distributedsupervisor.internal.records.LeaseStore;
import io.github.distributedsupervisor.internal.records.rows.ClusterDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.support.JdbcUtils;

/** Begins transactions as turns do. Each locks a row of its own, and then stands still. */
final class FrozenTurns implements AutoCloseable {

    private static final int IDLE_SECONDS = 300;

    private final TestDatabase database;
    private final ClusterDatabase store;
    private final TurnStatements statements;
    private final String table = "frozen_" + UUID.randomUUID().toString().replace("-", "");
    private final List<Connection> connections = new ArrayList<>();

    FrozenTurns(TestDatabase database, ClusterDatabase store) {
        JdbcClusterDatabase jdbc = (JdbcClusterDatabase) store;
        OwnedRowWrites writes = new OwnedRowWrites(
                jdbc.statements(), jdbc.tables(), jdbc.owner(), "node", false, Compression.OF_SERVER);
        this.database = database;
        this.store = store;
        this.statements = new RowInTransaction(writes, jdbc.place(), jdbc.lease(), true);
        database.sql().execute("CREATE TABLE " + table + " (id INT PRIMARY KEY)");
    }

    TurnStatements under(@Nullable String lease) {
        return lease == null ? statements : statements.under(lease);
    }

    Connection begin(@Nullable String lease) throws SQLException {
        Connection connection = database.unpooled().getConnection();
        connections.add(connection);
        connection.setAutoCommit(false);
        under(lease).begin(connection, IDLE_SECONDS);
        return connection;
    }

    private Connection insert(int id, Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO " + table + " VALUES (" + id + ")");
        }
        return connection;
    }

    void assertThatTheEndOfALeaseRollsBackItsTurnsAlone() throws SQLException {
        LeaseStore leases = store.openLeases();
        leases.begin(lease(ONE, 2));
        List<Connection> ofLease = List.of(insert(1, begin(ONE)), insert(2, begin(ONE)));
        Connection ofOtherLease = insert(3, begin(TWO));
        Connection ofJob = insert(4, begin(null));
        Connection ofApplication = begin(ONE);
        ofApplication.commit();
        under(ONE).restore(ofApplication);
        insert(5, ofApplication);

        insert(6, ofLease.get(0));
        assertThat(leases.end(lease(ONE, 2))).isTrue();
        leases.rollBackTurnsOf(ONE);

        await().atMost(Duration.ofSeconds(5))
                .until(() -> !ofLease.get(0).isValid(1) && !ofLease.get(1).isValid(1));
        for (Connection other : List.of(ofOtherLease, ofJob, ofApplication)) {
            other.commit();
        }
        database.sql().execute("INSERT INTO " + table + " VALUES (1), (2)");
        assertThat(database.sql().queryForList("SELECT id FROM " + table, Integer.class))
                .containsExactlyInAnyOrder(1, 2, 3, 4, 5);
    }

    @Override
    public void close() {
        connections.forEach(JdbcUtils::closeConnection);
        database.sql().execute("DROP TABLE " + table);
    }
}
