package io.github.distributedsupervisor.boot.local;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.TestPropertySource;

@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
@TestPropertySource(
        properties = {
            "spring.datasource.url=${postgresql.url}",
            "spring.datasource.username=postgres",
            "logging.level.io.github.distributedsupervisor.test=warn"
        })
class PostgresWithoutClusterIT extends WithoutClusterTest {

    @Test
    void aSavepointChecksNoDeferredConstraint(@Autowired JdbcTemplate jdbc) {
        jdbc.update("delete from depot where amount = 0"); // of the tests without a transaction
        jdbc.execute("alter table depot add unique (amount) deferrable initially deferred");
        Depot.Order twice = supervisor.entity(Depot.Order.class, "twice");
        twice.take(1);

        assertThat(twice.take(1)).isEqualTo(8);
    }
}
