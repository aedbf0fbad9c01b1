package io.github.distributedsupervisor.boot.autoconfigure;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** In this mode, the driver writes the parameters into the statement, and arrays get no type. */
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresSimpleQueriesIT extends ClusterDatabaseContract {

    @Override
    TestDatabase database() {
        TestDatabase usual = TestDatabase.postgresql();
        return new TestDatabase(usual.url() + "?preferQueryMode=simple", usual.user(), usual.password());
    }
}
