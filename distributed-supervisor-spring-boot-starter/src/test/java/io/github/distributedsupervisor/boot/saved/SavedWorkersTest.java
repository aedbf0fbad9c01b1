package io.github.distributedsupervisor.boot.saved;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A worker without {@code @Durable} loses no answered call, and its state agrees with its SQL. */
@Tag("slow")
class SavedWorkersTest {

    private static final CompletableFuture<Boolean> COMMITTED = new CompletableFuture<>();
    private static final CompletableFuture<Boolean> TEST_ENDED = new CompletableFuture<>();

    @EnableAutoConfiguration
    @Configuration(proxyBeanMethods = false)
    static class Application {}

    interface Till {
        int book(int cents, boolean hangsAfterCommit);

        int total();

        void crash();
    }

    @SupervisedChild(value = "till", onDemand = true)
    static class TillChild implements Till, Child, Stateful<Integer> {
        private final JdbcTemplate jdbc;
        private int total;

        TillChild(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @Override
        @Transactional
        public int book(int cents, boolean hangsAfterCommit) {
            jdbc.update("insert into till_booking values (?)", cents);
            if (hangsAfterCommit) {
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        COMMITTED.complete(true);
                        TEST_ENDED.join();
                    }
                });
            }
            total += cents;
            return total;
        }

        @Override
        public int total() {
            return total;
        }

        @Override
        public void crash() {
            throw new IllegalStateException("a bad call");
        }

        @Override
        public Integer captureState() {
            return total;
        }

        @Override
        public void restoreState(Integer state) {
            total = state;
        }
    }

    @Test
    void theStateHasEachCommitAfterACrashAndAfterADeathThatFollowsTheCommit() {
        String url = System.getProperty("postgresql.url", "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        try (SupervisorCluster cluster = SupervisorCluster.builder()
                .nodes(2)
                .classes(Application.class)
                .properties(
                        "spring.datasource.url=" + url,
                        "spring.datasource.username=postgres",
                        "spring.main.web-application-type=none",
                        "supervisor-test.database=application",
                        "distributed-supervisor.call-timeout=60s")
                .start()) {
            try {
                play(cluster);
            } finally {
                TEST_ENDED.complete(true);
            }
        }
    }

    private static void play(SupervisorCluster cluster) {
        jdbc(cluster, 0).execute("drop table if exists till_booking");
        jdbc(cluster, 0).execute("create table till_booking (cents int)");
        till(cluster, 0).book(100, false);
        assertThatThrownBy(till(cluster, 0)::crash).isInstanceOf(ChildInvocationException.class);
        assertThat(till(cluster, 0).total()).isEqualTo(100);

        int host = cluster.awaitRunning("till:1").node();
        Till onHost = till(cluster, host);
        var unused = CompletableFuture.runAsync(() -> onHost.book(20, true), task -> new Thread(task).start());
        await().until(COMMITTED::isDone);
        cluster.kill(host);

        assertThat(jdbc(cluster, 1 - host).queryForObject("select sum(cents) from till_booking", Integer.class))
                .isEqualTo(120);
        assertThat(till(cluster, 1 - host).total()).isEqualTo(120);
    }

    private static Till till(SupervisorCluster cluster, int node) {
        return cluster.supervisor(node).entity("till", "1", Till.class);
    }

    private static JdbcTemplate jdbc(SupervisorCluster cluster, int node) {
        return cluster.node(node).applicationContext().getBean(JdbcTemplate.class);
    }
}
