package io.github.distributedsupervisor.boot.existing;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.test.context.TestPropertySource;

@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
@TestPropertySource(properties = {"spring.datasource.url=${postgresql.url}", "spring.datasource.username=postgres"})
class PostgresResetIT extends ResetTest {}
