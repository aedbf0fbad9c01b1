package io.github.distributedsupervisor.boot.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.transaction.annotation.Transactional;

@Tag("slow")
class ExhaustedPoolTest {

    interface Clerk {
        int book();

        CompletableFuture<Integer> never();
    }

    @SupervisedChild(value = "teller", reentrant = true)
    static class ClerkChild implements Clerk, Child {
        @Override
        @Transactional
        public int book() {
            return 1;
        }

        @Override
        public CompletableFuture<Integer> never() {
            return new CompletableFuture<>();
        }
    }

    static class Office {
        @Bean
        @Scope("prototype")
        ClerkChild teller() {
            return new ClerkChild();
        }
    }

    @Test
    @SuppressWarnings("try") // the connection is only held
    void timeoutNamesThePoolOfTheChildsNodeWhileItIsExhausted() throws SQLException {
        try (Applications applications = new Applications(
                2,
                Office.class,
                ClerkChild.class,
                "spring.datasource.hikari.pool-name=orders",
                "spring.datasource.hikari.maximum-pool-size=1")) {
            assertThat(applications.create(Where.REMOTE_CHILD, Clerk.class).book())
                    .isEqualTo(1);
            Clerk local = clerk(applications, 0);
            Clerk remote = clerk(applications, 1);

            try (Connection held =
                    applications.node(0).getBean(DataSource.class).getConnection()) {
                for (Clerk clerk : new Clerk[] {local, remote}) {
                    await().untilAsserted(() -> assertThatThrownBy(clerk::book)
                            // a call that waits behind the blocked one has not begun
                            .isInstanceOfAny(ChildCallTimeoutException.class, ChildUnavailableException.class)
                            .hasMessageContainingAll(
                                    "on node 'node-0', the connection pool 'orders' of the bean 'dataSource' is exhausted",
                                    "outside transactions"));
                }
            }

            for (Clerk clerk : new Clerk[] {local, remote}) {
                await().untilAsserted(
                                () -> assertThatThrownBy(() -> clerk.never().join())
                                        .hasCauseInstanceOf(ChildCallTimeoutException.class)
                                        .hasMessageNotContaining("pool"));
            }
        }
    }

    private static Clerk clerk(Applications applications, int node) {
        return applications
                .node(node)
                .getBean(DistributedSupervisor.class)
                .ref(applications.lastChild())
                .timeout(Duration.ofMillis(500))
                .as(Clerk.class);
    }
}
