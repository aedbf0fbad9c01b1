package io.github.distributedsupervisor.boot.existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
            "distributed-supervisor.cluster.port=24500",
            "distributed-supervisor.store.initialize-schema=always",
            "distributed-supervisor.children[0].name=main",
            "distributed-supervisor.children[0].type=order"
        })
class ResetTest {

    private static final List<String> TABLES = List.of(
            "supervised_child", "supervised_message", "supervised_receipt", "supervisor_group", "supervisor_member");

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    TestSupervisor test;

    @Autowired
    JdbcTemplate jdbc;

    @TempDir
    Path migrations;

    @MockitoBean
    Shop.Sender sender;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nothing",
                "nothing",
                "migrate",
                "migrate slowly",
                "truncate",
                "truncate",
                "drop",
                "clean",
                "clean slowly",
                "nothing"
            })
    void nothingIsLeftOfTheLastTest(String cleaning, ApplicationContext context) throws IOException {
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

    private void clean(String cleaning) throws IOException {
        switch (cleaning) {
            case "nothing" -> {}
            case "truncate" -> TABLES.forEach(table -> jdbc.execute("truncate table " + table + " restart identity"));
            case "drop" -> {
                TABLES.forEach(table -> jdbc.execute("drop table " + table));
                scripts().forEach(script -> new ResourceDatabasePopulator(script).execute(jdbc.getDataSource()));
            }
            case "clean" -> cleanWithFlyway(List.of(), () -> {});
            case "clean slowly" -> cleanWithFlyway(List.of(), this::awaitOutage);
            case "migrate" -> cleanWithFlyway(scripts(), () -> {});
            case "migrate slowly" -> cleanWithFlyway(scripts(), this::awaitOutage);
            default -> throw new IllegalArgumentException(cleaning);
        }
    }

    private void awaitOutage() {
        await().untilAsserted(() -> assertThatThrownBy(supervisor::children).hasMessageContaining("cannot be read"));
        await().until(() -> supervisor.operations().role().orElseThrow().databaseProblem() != null);
    }

    private void cleanWithFlyway(List<ClassPathResource> scripts, Runnable withoutTables) throws IOException {
        Files.writeString(migrations.resolve("V1__shop.sql"), "create table shelf (amount int);");
        for (int i = 0; i < scripts.size(); i++) {
            Files.write(
                    migrations.resolve("V" + (i + 2) + "__supervisor.sql"),
                    scripts.get(i).getContentAsByteArray());
        }
        Flyway flyway = Flyway.configure()
                .dataSource(jdbc.getDataSource())
                .locations("filesystem:" + migrations)
                .cleanDisabled(false)
                .load();
        flyway.clean();
        withoutTables.run();
        flyway.migrate();
    }

    private List<ClassPathResource> scripts() {
        String platform = jdbc.execute(
                        (Connection connection) -> connection.getMetaData().getDatabaseProductName())
                .toLowerCase(Locale.ROOT);
        return List.of(new ClassPathResource("io/github/distributedsupervisor/boot/store/schema-" + platform + ".sql"));
    }

    @Test
    @Transactional
    void waitingInATransactionIsRefused() {
        assertThatThrownBy(test::deliver).hasMessageContaining("@AutoConfigureTestSupervisor");
    }
}
