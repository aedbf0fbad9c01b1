package io.github.distributedsupervisor.boot.existing;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.DistributedSupervisor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.mockito.AdditionalAnswers;
import org.mockito.Mockito;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

/** The settings that the manual advises for a debugger that attaches later. */
@DirtiesContext
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
@SpringBootTest(
        classes = Shop.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {
            "spring.datasource.url=${postgresql.url}",
            "spring.datasource.username=postgres",
            "distributed-supervisor.store.initialize-schema=always",
            "distributed-supervisor.call-timeout=10m",
            "spring.transaction.default-timeout=10m"
        })
class PostgresBreakpointIT {

    @MockitoBean
    Shop.Sender sender;

    @Test
    void aTurnCommitsAfterItHasStoodLongerThanBothDefaults(
            @Autowired DistributedSupervisor supervisor, @Autowired JdbcTemplate jdbc) {
        jdbc.execute("create table stock as select 100 amount");
        Mockito.doAnswer(AdditionalAnswers.answersWithDelay(30_000, call -> null))
                .when(sender)
                .send("1");

        supervisor.entity(Shop.Order.class, "1").ship();

        assertThat(jdbc.queryForObject("select amount from stock", Integer.class))
                .isEqualTo(99);
        jdbc.execute("drop table stock");
    }
}
