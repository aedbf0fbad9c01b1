package io.github.distributedsupervisor.compatibility.plainspring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.operations.FailedMessage;
import jakarta.persistence.EntityManager;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** One running {@link OfficeApplication} in the recommended set-up. */
final class Office implements AutoCloseable {

    static final String JPA = "transactionManager";
    static final String JDBC = "jdbc";

    final Database database;
    final ConfigurableApplicationContext context;
    final DistributedSupervisor supervisor;
    final JdbcTemplate jdbc;
    final EntityManager entities;
    final Desk bean;

    Office(Database database, ApplicationContextInitializer<GenericApplicationContext> beans) {
        this.database = database;
        this.context = new SpringApplicationBuilder(OfficeApplication.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .initializers(beans)
                .properties(
                        "spring.main.banner-mode=off",
                        "spring.datasource.url=" + database.url,
                        "spring.datasource.username=" + Database.USER,
                        "spring.jpa.hibernate.ddl-auto=create-only",
                        "spring.jpa.properties.hibernate.tenant_identifier_resolver="
                                + OfficeApplication.TenantResolver.class.getName(),
                        "distributed-supervisor.propagate=tenant",
                        "distributed-supervisor.propagate-except=" + Script.class.getName() + ".CURRENT",
                        "distributed-supervisor.sweep-interval=200ms",
                        "distributed-supervisor.messages.max-attempts=4",
                        "distributed-supervisor.messages.initial-delay=300ms",
                        "distributed-supervisor.store.initialize-schema=always",
                        "distributed-supervisor.cluster.name=" + database.name,
                        "distributed-supervisor.cluster.port="
                                + (23_000 + 10 * ThreadLocalRandom.current().nextInt(900)))
                .run();
        this.supervisor = context.getBean(DistributedSupervisor.class);
        this.jdbc = context.getBean(JdbcTemplate.class);
        this.entities = context.getBean(EntityManager.class);
        this.bean = context.getBean("deskBean", Desk.class);
    }

    static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(20));
    }

    Desk child(Script script) {
        return supervisor.entity(script.annotations ? "desk-entity" : "desk", script.id, Desk.class);
    }

    Desk messagesTo(Script script) {
        return supervisor.messages().to("desk", script.id, Desk.class);
    }

    int note(Script script, Object text) {
        return jdbc.update("insert into note values (?, ?)", script.id, text.toString());
    }

    String send(Script script, Object text) {
        if (script.annotations) {
            context.publishEvent(new DeskListeners.Told(script.id, text.toString()));
        } else {
            supervisor.messages().to("inbox", script.id, Inbox.class).receive(script.id, text.toString());
        }
        return "sent";
    }

    /** Waits until all committed messages of a script have arrived. */
    List<String> received(Script script) {
        awaitMessagesTo(script.annotations ? "inbox-listener:events" : "inbox:" + script.id);
        return Inbox.RECEIVED.getOrDefault(script.id, List.of());
    }

    void awaitMessagesTo(String receiver) {
        await().until(() -> database.column("select id from supervised_message where receiver = ?", receiver)
                .isEmpty());
    }

    FailedMessage awaitMessage(Script script, FailedMessage.Status status) {
        return await().until(
                        () -> supervisor.operations().messages().failed(100).stream()
                                .filter(each -> each.receiver().endsWith(script.id) && each.status() == status)
                                .findAny(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** The child of the script has this many runs in its state, and as many notes in the table. */
    void assertCommitted(Script script, int runs) {
        assertThat(database.notes(script)).as("the rows").hasSize(runs);
        assertThat(child(script).count()).as("the state").isEqualTo(runs);
    }

    /** Waits for four runs. Jitter takes up to a quarter off. A busy machine only makes the pauses longer, and the clock of a node may differ a little. */
    void assertGrowingPauses(Script script) {
        await().until(() -> script.runs.size() >= 4);
        for (int i = 0; i < 3; i++) {
            assertThat(script.runs.get(i + 1) - script.runs.get(i)).isGreaterThan(210L << i);
        }
    }

    void addItem(String id) {
        database.sql.update(
                "insert into item (id, code, tenant, version, points) values (?, ?, 'default', 0, 0)", id, id);
    }

    @Override
    public void close() {
        context.close();
        database.close();
    }
}
