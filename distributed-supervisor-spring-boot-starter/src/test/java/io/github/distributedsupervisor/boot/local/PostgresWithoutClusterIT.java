package io.github.distributedsupervisor.boot.local;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.test.context.TestPropertySource;

@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
@TestPropertySource(
        properties = {
            "spring.datasource.url=${postgresql.url}",
            "spring.datasource.username=postgres",
            "logging.level.io.github.distributedsupervisor.test=warn"
        })
class PostgresWithoutClusterIT extends WithoutClusterTest {}
