package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** The application chooses the schema of a tenant when it borrows a connection, and never resets it. */
class TenantSchemasTest {

    final String own = newName();
    final String tenant = newName();
    final TestDatabase server = server();
    final HikariDataSource pool = new HikariDataSource();

    TestDatabase server() {
        return TestDatabase.inMemory();
    }

    String urlOf(String schema) {
        return server.url() + ";SCHEMA=" + schema;
    }

    void choose(Connection connection, String schema) throws SQLException {
        connection.setSchema(schema.toUpperCase(Locale.ROOT));
    }

    static String newName() {
        return "t" + UUID.randomUUID().toString().replace("-", "");
    }

    @BeforeEach
    void createSchemas() {
        List.of(own, tenant).forEach(schema -> server.sql().execute("CREATE SCHEMA " + schema));
        pool.setJdbcUrl(urlOf(own));
        pool.setUsername(server.user());
        pool.setPassword(server.password());
        pool.setMaximumPoolSize(3);
    }

    @AfterEach
    void closePool() {
        pool.close();
    }

    ApplicationContextRunner storeOn(DataSource source) {
        return StoreContexts.runner().withBean("dataSource", DataSource.class, () -> source);
    }

    DataSource behind(String kind) {
        if (!kind.equals("router")) {
            return kind.equals("wrapper") ? new DelegatingDataSource(pool) : pool;
        }
        AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return "primary";
            }
        };
        router.setTargetDataSources(Map.of("primary", pool));
        router.afterPropertiesSet();
        return new LazyConnectionDataSourceProxy(router);
    }

    void leaveTenantOnIdleConnections(int count) throws SQLException {
        List<Connection> held = new ArrayList<>();
        while (held.size() < count) {
            held.add(pool.getConnection());
        }
        for (Connection connection : held) {
            choose(connection, tenant);
            connection.close();
        }
    }

    void assertAnnIsOnlyIn(String schema) {
        assertThat(server.sql().queryForList("SELECT child_name FROM " + schema + ".supervised_child", String.class))
                .containsExactly("ann");
        String tables = "SELECT LOWER(table_schema) FROM information_schema.tables"
                + " WHERE LOWER(table_name) LIKE 'supervis%' AND LOWER(table_schema) IN (?, ?)";
        assertThat(server.sql().queryForList(tables, String.class, own, tenant))
                .hasSize(5)
                .containsOnly(schema);
    }

    @Test
    void storeFindsItsTablesOnBorrowedConnections() {
        storeOn(behind("router")).run(context -> {
            ChildRows store = StoreContexts.rowsOf(context);
            leaveTenantOnIdleConnections(2); // the heartbeats keep one

            store.save(StoreContexts.ann(1));

            assertThat(store.names()).containsExactly("ann");
        });

        assertAnnIsOnlyIn(own);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pool", "wrapper"})
    void schemaThatAnEarlierBeanHasLeftGetsNoTables(String kind) throws SQLException {
        leaveTenantOnIdleConnections(3);

        storeOn(behind(kind)).run(context -> StoreContexts.rowsOf(context).save(StoreContexts.ann(1)));

        assertAnnIsOnlyIn(own);
    }
}
