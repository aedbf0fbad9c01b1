package io.github.distributedsupervisor.boot.transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.boot.once.ScheduledRun;
import io.github.distributedsupervisor.boot.transactional.FaultyCommits.Failure;
import io.github.distributedsupervisor.boot.transactional.TransactionalShop.Table;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** The SQL of a transactional job commits once for each due time. */
class TransactionalJobsTest {

    /** The due time of each attempt. */
    private static final List<String> ATTEMPTS = new CopyOnWriteArrayList<>();

    static class Billing {
        private final Table table;

        Billing(Table table) {
            this.table = table;
        }

        @Scheduled(fixedDelay = 20)
        @OncePerCluster
        @Transactional
        public void bill() {
            String due = ScheduledRun.current().orElseThrow().scheduledFor().toString();
            table.insert("bills", due);
            ATTEMPTS.add(due);
            switch (ATTEMPTS.size()) {
                case 2 -> FaultyCommits.NEXT.set(Failure.LOST_AFTER);
                case 3 -> FaultyCommits.NEXT.set(Failure.LOST_BEFORE);
                case 5 -> throw new CannotAcquireLockException("deadlock", new SQLException("deadlock", "40P01"));
                case 7 -> throw new IllegalStateException("no paper");
                case 8 -> FaultyCommits.NEXT.set(Failure.REFUSED);
                case 9 -> throw new OptimisticLockingFailureException("stale");
                default -> {}
            }
        }
    }

    /** Its propagation and its rollback rule are its own. */
    static class Reminding {
        private final Table table;

        Reminding(Table table) {
            this.table = table;
        }

        @Scheduled(fixedDelayString = "1h")
        @OncePerCluster
        @Transactional(propagation = Propagation.REQUIRES_NEW, noRollbackFor = IllegalStateException.class)
        public void remind() {
            table.insert("reminders", "sent");
            throw new IllegalStateException("commits");
        }
    }

    /** Repeats the default. */
    static class Monthly {
        private final Table table;

        Monthly(Table table) {
            this.table = table;
        }

        @Scheduled(cron = "0 0 6 1 * *")
        @OncePerCluster(value = "billing", transactional = true)
        @Transactional
        void bill() {
            table.insert("monthly", "billed");
        }
    }

    @EnableScheduling
    static class WithOwnPropagation {
        @Bean
        Monthly monthly(Table table) {
            return new Monthly(table);
        }

        @Bean
        Reminding reminding(Table table) {
            return new Reminding(table);
        }
    }

    @Test
    @Tag("slow")
    void aJobMayAskForANewTransactionOrRepeatTheDefault() {
        try (SupervisorCluster cluster =
                TransactionalShop.start(1, TransactionalShop.class, WithOwnPropagation.class)) {
            Table table = cluster.node(0).applicationContext().getBean(Table.class);

            await().until(() -> table.lines("reminders"), List.of("sent")::equals);
            await().until(() -> cluster.supervisor().operations().runNow("billing", "0 0 6 1 * *"));
            await().until(() -> table.lines("monthly"), List.of("billed")::equals);
        }
    }

    @EnableScheduling
    static class Jobs {
        @Bean
        Billing billing(Table table) {
            return new Billing(table);
        }

        @Bean
        ThreadPoolTaskScheduler taskScheduler(Table table) {
            ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
            scheduler.setErrorHandler(failure -> table.insertInTransaction("errors", failure.getMessage()));
            return scheduler;
        }
    }

    @Test
    void repeatsARunAfterAConflictOrALostCommitAndEndsItAfterAnException() {
        try (SupervisorCluster cluster = TransactionalShop.start(2, TransactionalShop.class, Jobs.class)) {
            Table table = cluster.node(0).applicationContext().getBean(Table.class);

            await().until(() -> ATTEMPTS.size() > 10);

            assertThat(ATTEMPTS.get(3))
                    .as("after a commit that has not happened")
                    .isEqualTo(ATTEMPTS.get(2));
            assertThat(ATTEMPTS.get(5)).as("after a deadlock").isEqualTo(ATTEMPTS.get(4));
            assertThat(ATTEMPTS.get(9)).as("after a stale version").isEqualTo(ATTEMPTS.get(8));
            assertThat(table.lines("bills"))
                    .doesNotHaveDuplicates()
                    .startsWith(ATTEMPTS.get(0), ATTEMPTS.get(1), ATTEMPTS.get(3), ATTEMPTS.get(5), ATTEMPTS.get(8));
            assertThat(table.lines("errors")).containsExactly("deadlock", "no paper", "no commit", "stale");
        }
    }

    @Durable(transactional = true)
    static class Retried implements Child {
        @Retryable
        @Transactional
        public void pay() {}
    }

    static class WithRetried {
        @Bean
        @Scope("prototype")
        Retried retried() {
            return new Retried();
        }
    }

    @Test
    void anApplicationDoesNotStartWithAChildThatCouldNotBeAtomic() {
        assertThatThrownBy(() -> TransactionalShop.start(1, TransactionalShop.class, WithRetried.class)
                        .close())
                .hasStackTraceContaining("Retried.pay must commit together with its child");
    }
}
