package io.github.distributedsupervisor.boot.released;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresReleasedTenantsIT extends ReleasedTenantsTest {

    @Override
    ScratchDatabase newDatabase() {
        return ScratchDatabase.postgresql();
    }
}
