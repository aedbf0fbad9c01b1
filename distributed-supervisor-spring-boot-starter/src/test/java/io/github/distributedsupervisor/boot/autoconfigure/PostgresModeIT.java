package io.github.distributedsupervisor.boot.autoconfigure;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Needs a throw-away PostgreSQL in {@code -Dpostgresql.url}. {@code .ci/postgresql} starts one. */
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresModeIT extends DatabaseModeContract {

    @Override
    TestDatabase database() {
        return TestDatabase.postgresql();
    }
}
