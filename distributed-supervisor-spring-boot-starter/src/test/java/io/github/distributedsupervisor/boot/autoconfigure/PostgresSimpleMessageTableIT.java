package io.github.distributedsupervisor.boot.autoconfigure;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The statements about messages, in the mode of {@link PostgresSimpleQueriesIT}. */
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresSimpleMessageTableIT extends H2MessageTableTest {

    @Override
    TestDatabase newDatabase() {
        TestDatabase usual = MessageStore.newDatabase();
        return new TestDatabase(usual.url() + "?preferQueryMode=simple", usual.user(), usual.password());
    }
}
