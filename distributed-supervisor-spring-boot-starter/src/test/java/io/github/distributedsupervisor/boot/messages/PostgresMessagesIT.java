package io.github.distributedsupervisor.boot.messages;

import java.util.List;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresMessagesIT extends DurableMessagesContract {

    @Override
    List<String> database() {
        return List.of(
                "distributed-supervisor.store.type=jdbc",
                "spring.datasource.url=" + System.getProperty("postgresql.url"),
                "spring.datasource.username=postgres");
    }
}
