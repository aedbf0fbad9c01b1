package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.internal.bridge.MessageTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.jdbc.datasource.AbstractDataSource;

@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresTenantSchemasIT extends TenantSchemasTest {

    @Override
    TestDatabase server() {
        return TestDatabase.postgresql();
    }

    @Override
    String urlOf(String schema) {
        return server.url() + (server.url().contains("?") ? "&" : "?") + "currentSchema=" + schema;
    }

    @Override
    void choose(Connection connection, String schema) throws SQLException {
        connection.setSchema(schema);
    }

    @Test
    void schemaThatWasLeftBehindARouterGetsNoTables() throws SQLException {
        schemaThatAnEarlierBeanHasLeftGetsNoTables("router");
    }

    @Test
    void schemaOfAPoolWithoutAutoCommitGetsTheTablesAndStaysOnItsConnections() {
        pool.setSchema(tenant);
        pool.setAutoCommit(false);

        storeOn(pool).run(context -> {
            StoreContexts.rowsOf(context).save(StoreContexts.ann(1));

            List<Connection> held = new ArrayList<>();
            while (held.size() < pool.getMaximumPoolSize()) {
                held.add(pool.getConnection());
            }
            for (Connection connection : held) {
                assertThat(connection.getSchema()).isEqualTo(tenant);
            }
        });

        assertAnnIsOnlyIn(tenant);
    }

    @Test
    void sweepReadsTheMessagesInASchemaWithAnUnusualName() {
        String schema = "Shop #1." + tenant;
        server.sql().execute("CREATE SCHEMA \"" + schema + "\"");
        pool.setSchema(schema);

        storeOn(pool).run(context -> {
            MessageTable table =
                    Objects.requireNonNull(StoreContexts.storeOf(context).messages());

            assertThat(table.readyHeads(0, "", 9, MessageTable.Types.NONE_HALTED))
                    .isEmpty();
        });
    }

    @Test
    void canaryWithItsOwnSchemaBeforeTheTablesNeedsAnotherClusterName() {
        TestDatabase ofCanary = withPath(tenant + "," + own);
        try (Replica production = new Replica(withPath(own))) {
            assertThatThrownBy(() -> new Replica(ofCanary).close())
                    .hasStackTraceContaining("search path begins with another schema");

            String table = "distributed-supervisor.store.table=" + own + ".supervised_child";
            try (Replica meantToJoin = new Replica(ofCanary, table)) {
                meantToJoin.awaitActiveAmong(2);
            }
            production.awaitActiveAmong(1);
            try (Replica canary = new Replica(ofCanary, "distributed-supervisor.cluster.name=canary")) {
                canary.awaitActiveAmong(1);
            }
        }
    }

    @Test
    void canaryAndProductionThatStartTogetherDoNotBothRun() {
        new Replica(withPath(own)).close(); // creates the tables

        List<CompletableFuture<Replica>> starts = Stream.of(own, tenant + "," + own)
                .map(path -> CompletableFuture.supplyAsync(
                        () -> new Replica(withPath(path)), task -> new Thread(task).start()))
                .toList();
        List<Throwable> failures = starts.stream()
                .map(start -> start.handle((replica, failure) -> failure).join())
                .filter(Objects::nonNull)
                .toList();
        starts.forEach(start ->
                start.thenAccept(Replica::close).exceptionally(failure -> null).join());

        assertThat(failures)
                .isNotEmpty()
                .allSatisfy(failure ->
                        assertThat(failure).hasStackTraceContaining("search path begins with another schema"));
    }

    @Test
    void schemaOfTheUserDoesNotKeepANodeOut() {
        server.sql().execute("CREATE USER " + tenant + " SUPERUSER");
        TestDatabase asOtherUser = new TestDatabase(urlOf("%22$user%22," + own), tenant, "");

        try (Replica first = new Replica(withPath(own));
                Replica second = new Replica(asOtherUser)) {
            first.awaitActiveAmong(2);
            second.awaitActiveAmong(2);
        }
    }

    private TestDatabase withPath(String schemas) {
        return new TestDatabase(urlOf(schemas), server.user(), server.password());
    }

    @Test
    void unknownPoolWithAChangedSchemaMustNameThatOfTheTables() throws SQLException {
        leaveTenantOnIdleConnections(3);
        DataSource unknown = new AbstractDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                return pool.getConnection();
            }

            @Override
            public Connection getConnection(String user, String password) throws SQLException {
                return getConnection();
            }
        };

        storeOn(unknown)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("cannot tell which schema"));
        storeOn(unknown)
                .withPropertyValues("distributed-supervisor.store.table=" + own + ".supervised_child")
                .run(context -> StoreContexts.rowsOf(context).save(StoreContexts.ann(1)));

        assertAnnIsOnlyIn(own);
    }
}
