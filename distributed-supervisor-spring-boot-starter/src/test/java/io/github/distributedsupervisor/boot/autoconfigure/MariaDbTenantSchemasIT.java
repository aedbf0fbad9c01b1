package io.github.distributedsupervisor.boot.autoconfigure;

import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@EnabledIfSystemProperty(named = "mariadb.url", matches = ".+")
class MariaDbTenantSchemasIT extends TenantSchemasTest {

    @Override
    TestDatabase server() {
        return TestDatabase.mariadb();
    }

    @Override
    String urlOf(String schema) {
        return server.url().replaceFirst("(//[^/]+/)\\w*", "$1" + schema);
    }

    @Override
    void choose(Connection connection, String schema) throws SQLException {
        connection.setCatalog(schema);
    }
}
