package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.operations.NodeReport;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** What the failover of a database server does to pooled connections. Each server must pass these tests. */
abstract class DatabaseServerContract extends BusyDatabaseContract {

    private static final int CHILDREN = 200;
    private static final Duration PATIENCE = Duration.ofSeconds(45);

    private Relay relay;
    private JdbcTemplate sql;

    /** A statement that makes its session read-only if the result of a query is 1. */
    abstract String readOnlyIf(String query);

    @BeforeEach
    void connect() throws IOException {
        relay = new Relay(url());
        sql = new JdbcTemplate(unpooled());
        sql.execute("CREATE TABLE standby (is_standby INT)");
        sql.execute("INSERT INTO standby VALUES (0)");
    }

    @AfterEach
    void disconnect() throws IOException {
        relay.close();
        sql.execute("DROP TABLE standby");
    }

    private String readOnlyOnStandby() {
        return readOnlyIf("SELECT is_standby FROM standby");
    }

    private ApplicationContextRunner relayed(ApplicationContextRunner runner) {
        return runner.withPropertyValues(properties())
                .withPropertyValues(
                        "spring.datasource.url=" + relay.url(),
                        "spring.datasource.hikari.connection-init-sql=" + readOnlyOnStandby());
    }

    private static void startChildren(DistributedSupervisor supervisor) {
        supervisor.startChildren(IntStream.range(0, CHILDREN)
                .mapToObj(i -> ChildSpec.of(Keeper.class).name("keeper-" + i))
                .toList());
    }

    private static void checkpointAll(DistributedSupervisor supervisor) {
        CompletableFuture.allOf(IntStream.range(0, CHILDREN)
                        .mapToObj(i -> supervisor.callAsync("keeper-" + i, "checkpoint"))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    private static NodeReport.Store report(DistributedSupervisor supervisor) {
        return supervisor.operations().local().store();
    }

    @Test
    void readOnlyConnectionsAreShownAndReplaced() {
        relayed(node()).run(context -> survivesStandby(context.getBean(DistributedSupervisor.class)));
    }

    @Test
    void readOnlyConnectionsOfAnotherKindOfPoolAreReplaced() {
        try (OneKeptConnection pool = new OneKeptConnection(relay.url(), user(), password(), readOnlyOnStandby())) {
            StoreContexts.runner()
                    .withPropertyValues(properties())
                    .withBean(DataSource.class, () -> pool)
                    .run(context -> {
                        sql.execute("UPDATE standby SET is_standby = 1");
                        pool.resetConnection();
                        pool.getConnection().close();
                        sql.execute("UPDATE standby SET is_standby = 0");

                        ChildRows store = StoreContexts.rowsOf(context);
                        store.save(StoreContexts.ann(1));

                        assertThat(store.names()).containsExactly("ann");
                    });
        }
    }

    private void survivesStandby(DistributedSupervisor supervisor) {
        startChildren(supervisor);
        sql.execute("UPDATE standby SET is_standby = 1");
        relay.cut();
        checkpointAll(supervisor);

        await().atMost(PATIENCE).untilAsserted(() -> {
            NodeReport.Store report = report(supervisor);
            assertThat(report.unsaved()).isEqualTo(CHILDREN);
            assertThat(report.behindSince()).isNotNull();
            assertThat(report.problem()).containsPattern("(?i)read.only");
        });
        sql.execute("UPDATE standby SET is_standby = 0");

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(report(supervisor)).isEqualTo(NodeReport.Store.IN_STEP));
        assertThat(supervisor.<Boolean>call("keeper-0", "checkpoint")).isTrue();
    }

    @Test
    void silentConnectionsAreReplaced() {
        relayed(node()).run(context -> {
            DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
            startChildren(supervisor);

            relay.silence();
            checkpointAll(supervisor);

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(report(supervisor)).isEqualTo(NodeReport.Store.IN_STEP));
            relay.cut(); // otherwise the pool of the application takes long to close
        });
    }

    @Test
    void closedConnectionFailsNoSave() {
        relayed(StoreContexts.runner()).run(context -> {
            ChildRows store = StoreContexts.rowsOf(context);
            store.save(StoreContexts.ann(1));

            relay.cut();
            store.save(StoreContexts.ann(2));

            assertThat(store.load(List.of("ann")).get("ann")).containsExactly(2);
        });
    }

    @Test
    void usualSaveIsOneRoundTrip() {
        relayed(StoreContexts.runner())
                .withPropertyValues(
                        "spring.datasource.hikari.maximum-pool-size=1", "spring.datasource.hikari.auto-commit=false")
                .run(context -> {
                    ChildRows store = StoreContexts.rowsOf(context);
                    store.save(StoreContexts.ann(0));
                    int before = relay.roundTrips();

                    IntStream.rangeClosed(1, 100).forEach(revision -> store.save(StoreContexts.ann(revision)));

                    // after a pause, the pool checks its connection
                    assertThat(relay.roundTrips() - before).isBetween(100, 110);
                });
    }

    /** The simplest pool: it keeps one connection until that is closed. */
    private static final class OneKeptConnection extends SingleConnectionDataSource {

        private final String initSql;

        OneKeptConnection(String url, String user, String password, String initSql) {
            super(url, user, password, true);
            this.initSql = initSql;
        }

        @Override
        public Connection getConnection() throws SQLException {
            try {
                return super.getConnection();
            } catch (SQLException closed) {
                resetConnection();
                return super.getConnection();
            }
        }

        @Override
        protected void prepareConnection(Connection connection) throws SQLException {
            try (Statement statement = connection.createStatement()) {
                statement.execute(initSql);
            }
        }
    }
}
