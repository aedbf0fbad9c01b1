package io.github.distributedsupervisor.boot.backlog;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.backlog.Shop.Mail;
import io.github.distributedsupervisor.boot.backlog.Shop.Wallet;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** Two nodes of the {@link Shop}, which the tests of a class share. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
abstract class ShopUnderTest {

    static final int CONCURRENCY = 32;

    SupervisorCluster cluster;
    DistributedSupervisor supervisor;
    MessageOperations operations;
    JdbcTemplate jdbc;
    String id;
    CompletableFuture<Boolean> providerAnswers;

    abstract List<String> database();

    @BeforeAll
    void start() {
        cluster = Clusters.start(
                Shop.class,
                2,
                Shop.properties(
                        database(),
                        "sweep-interval=200ms",
                        "lease=10s",
                        "call-timeout=60s",
                        "messages.max-attempts=3",
                        "messages.initial-delay=10ms",
                        "messages.max-delay=100ms",
                        "messages.types.purse.initial-delay=1h",
                        "messages.types.purse.max-delay=1h",
                        "messages.types.text-message.concurrency=2",
                        "messages.types.text-message.max-attempts=1"));
        // the build hides these warnings on PostgreSQL
        cluster.node(0)
                .applicationContext()
                .getBean(LoggingSystem.class)
                .setLogLevel("io.github.distributedsupervisor.internal", LogLevel.WARN);
        supervisor = cluster.supervisor(0);
        operations = cluster.supervisor(1).operations().messages();
        jdbc = cluster.node(0).applicationContext().getBean(JdbcTemplate.class);
    }

    @BeforeEach
    void begin() {
        id = UUID.randomUUID().toString();
        providerAnswers = new CompletableFuture<>();
    }

    @AfterEach
    void tidy() {
        jdbc.update("delete from supervised_message");
        Shop.provider = (node, address) -> {};
        Shop.BROKEN_AMOUNTS.clear();
        providerAnswers.complete(true);
    }

    @AfterAll
    void stop() {
        cluster.node(0)
                .applicationContext()
                .getBean(LoggingSystem.class)
                .setLogLevel("io.github.distributedsupervisor.internal", null);
        cluster.close();
    }

    /** Sends a message to each of some new receivers, in one transaction. */
    void mails(String type, int count, Duration delay, BiConsumer<Mail, String> method) {
        cluster.node(0).applicationContext().getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            for (int i = 0; i < count; i++) {
                method.accept(supervisor.messages().after(delay).to(type, id + i, Mail.class), id + i);
            }
        });
    }

    /** Ignores what earlier tests have left. */
    void providerDoes(BiConsumer<String, String> action) {
        String own = id;
        Shop.provider = (node, address) -> {
            if (address.startsWith(own)) {
                action.accept(node, address);
            }
        };
    }

    Wallet call(String type) {
        return supervisor.entity(type, id, Wallet.class);
    }

    Wallet send(String type) {
        return supervisor.messages().to(type, id, Wallet.class);
    }

    void aDeadlineArrives() {
        long before = call("order").balance();
        call("order").depositLater(Duration.ofMillis(1), 1);
        await().until(() -> call("order").balance() == before + 1);
    }

    void awaitNoMessage() {
        await().untilAsserted(() -> assertThat(operations.backlog()).isEqualTo(MessageBacklog.NONE));
    }

    FailedMessage awaitDeadLetters(int count) {
        await().untilAsserted(
                        () -> assertThat(operations.backlog().deadLetters()).isEqualTo(count));
        return operations.failed(1).get(0);
    }
}
