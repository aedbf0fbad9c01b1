package io.github.distributedsupervisor.boot.transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.boot.transactional.TransactionalShop.Cart;
import io.github.distributedsupervisor.boot.transactional.TransactionalShop.Refused;
import io.github.distributedsupervisor.boot.transactional.TransactionalShop.Table;
import io.github.distributedsupervisor.boot.transactional.TransactionalShop.Then;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.test.SupervisorCluster;
import io.github.distributedsupervisor.test.SupervisorClusterBuilder;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** The test kit runs the transactions of the application, with its own database in memory or with the store. */
class TestKitTransactionsTest {

    private static final String WEB = "spring.main.web-application-type";

    @BeforeAll
    static void withoutServer() {
        System.setProperty(WEB, "none");
    }

    @AfterAll
    static void asBefore() {
        System.clearProperty(WEB);
    }

    @EnableScheduling
    static class Billing {
        private final Table table;

        Billing(Table table) {
            this.table = table;
        }

        @Scheduled(fixedDelay = 200)
        @OncePerCluster
        @Transactional
        public void bill() {
            table.insert("bill", "run");
        }
    }

    @EnableScheduling
    static class BillingApart {
        @Scheduled(fixedDelay = 200)
        @OncePerCluster
        @Transactional
        @Async
        public void bill() {}
    }

    private static SupervisorClusterBuilder inMemory(Class<?> job, String type) {
        return SupervisorCluster.builder()
                .nodes(1)
                .classes(TransactionalShop.class, job)
                .properties(
                        "spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1",
                        "distributed-supervisor.cluster.type=" + type,
                        "distributed-supervisor.call-timeout=60s");
    }

    @Test
    void rowsInMemoryFollowTheTransactionsOfTheApplication() throws Exception {
        try (SupervisorCluster cluster = inMemory(Billing.class, "").start()) {
            Table table = failAndLoseCommits(cluster);

            await().atMost(Duration.ofSeconds(30))
                    .until(() -> table.lines("bill").size() > 1);
            Cart unknown = cluster.supervisor().child("rows:known-1", Cart.class);
            assertThatThrownBy(() -> unknown.add("a", Then.NOTHING)).isInstanceOf(Refused.class);

            Cart cart = cluster.supervisor().child("cart:outage", Cart.class);
            cart.add("a", Then.NOTHING);
            cluster.database().makeUnavailable();
            assertThatThrownBy(() -> cart.add("b", Then.NOTHING)).hasMessageContaining("unavailable");
            cluster.database().makeAvailable();
            assertThat(cart.lines()).containsExactly("a").isEqualTo(table.lines("cart:outage"));
        }
    }

    @Test
    @Tag("slow")
    void commitsOfTheStoreFailToo() throws Exception {
        try (SupervisorCluster cluster = TransactionalShop.start(1, TransactionalShop.class)) {
            failAndLoseCommits(cluster);
        }
    }

    private static Table failAndLoseCommits(SupervisorCluster cluster) throws Exception {
        Table table = cluster.node(0).applicationContext().getBean(Table.class);
        for (String name : new String[] {"cart:a", "rows:a"}) {
            Cart cart = cluster.supervisor().child(name, Cart.class);
            assertThatThrownBy(() -> cart.add("refused", Then.REFUSE)).isInstanceOf(Refused.class);
            cluster.failNextCommit(name);
            assertThatThrownBy(() -> cart.add("failed", Then.NOTHING)).hasMessageContaining("the test has failed");
            cluster.loseNextCommit(name);
            assertThatThrownBy(() -> cart.add("lost", Then.NOTHING)).isInstanceOf(OutcomeUnknownException.class);
            cluster.loseNextCommitAnswer(name);
            assertThatThrownBy(() -> cart.add("a", Then.NOTHING)).isInstanceOf(OutcomeUnknownException.class);
            cluster.loseNextCommit(name);
            cluster.loseNextCommitAnswer(name);
            assertThat(cart.addKeyed("b", Then.NOTHING)).isEqualTo(2);

            assertThat(cart.lines()).containsExactly("a", "b").isEqualTo(table.lines(name));
            assertThat(cart.reminders()).containsExactlyInAnyOrder("after-a", "after-b");
        }
        return table;
    }

    @Test
    @Tag("slow")
    void refusesAtTheStartWhatTheApplicationWould() {
        assertThatThrownBy(inMemory(BillingApart.class, "")::start)
                .hasStackTraceContaining("must commit together with its child, but has @Async")
                .rootCause()
                .isInstanceOfSatisfying(
                        InvalidSupervisorSetupException.class,
                        refusal -> assertThat(refusal.action()).contains("Remove @Async", "transactional = false"));
    }
}
