package io.github.distributedsupervisor.boot.existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.transaction.annotation.Transactional;

/** Each repetition is a test of an application that cleans its database. */
@Tag("slow")
@DirtiesContext
@SpringBootTest(
        classes = Shop.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {
            "distributed-supervisor.defaults=v0.6",
            "distributed-supervisor.cluster.type=database",
            "distributed-supervisor.cluster.port=24500",
            "distributed-supervisor.store.initialize-schema=always",
            "distributed-supervisor.children[0].name=main",
            "distributed-supervisor.children[0].type=order"
        })
class ResetTest {

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    TestSupervisor test;

    @Autowired
    JdbcTemplate jdbc;

    @MockitoBean
    Shop.Sender sender;

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "nothing", "truncate", "truncate", "drop", "nothing"})
    void nothingIsLeftOfTheLastTest(String cleaning, ApplicationContext context) {
        clean(cleaning);
        test.reset();

        assertThat(supervisor.operations().messages().backlog().delayed()).isZero();
        for (String name : List.of("order:1", "order:ended", "main")) {
            String key = UUID.randomUUID().toString();
            supervisor.child(name, Shop.Order.class).append(key);
            assertThat(supervisor.child(name, Shop.Order.class).append("same")).isEqualTo(key + "same");
        }
        supervisor.terminateChild("order:ended");
        supervisor
                .messages()
                .after(Duration.ofDays(1))
                .to(Shop.Order.class, "late")
                .mail();
        supervisor.messages().to(Shop.Order.class, "2").mail();
        context.publishEvent(new Shop.Paid("2"));
        test.deliver();
        Mockito.verify(sender, Mockito.times(2)).send("2");
    }

    private void clean(String cleaning) {
        if (cleaning.equals("nothing")) {
            return;
        }
        Stream.of("supervised_child", "supervised_message", "supervisor_group", "supervisor_member")
                .forEach(table -> jdbc.execute(
                        cleaning + " table " + table + (cleaning.equals("drop") ? "" : " restart identity")));
        if (cleaning.equals("drop")) {
            String platform = jdbc.execute(
                            (Connection connection) -> connection.getMetaData().getDatabaseProductName())
                    .toLowerCase(Locale.ROOT);
            Stream.of("schema", "cluster", "records", "messages")
                    .map(script -> new ClassPathResource(
                            "io/github/distributedsupervisor/boot/store/" + script + "-" + platform + ".sql"))
                    .forEach(script -> new ResourceDatabasePopulator(script).execute(jdbc.getDataSource()));
        }
    }

    @Test
    @Transactional
    void waitingInATransactionIsRefused() {
        assertThatThrownBy(test::deliver).hasMessageContaining("@AutoConfigureTestSupervisor");
    }
}
