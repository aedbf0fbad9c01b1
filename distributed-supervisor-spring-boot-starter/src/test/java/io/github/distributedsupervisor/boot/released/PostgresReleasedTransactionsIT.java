package io.github.distributedsupervisor.boot.released;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresReleasedTransactionsIT extends ReleasedTransactionsTest {

    @Override
    ScratchDatabase newDatabase() {
        return ScratchDatabase.postgresql();
    }
}
