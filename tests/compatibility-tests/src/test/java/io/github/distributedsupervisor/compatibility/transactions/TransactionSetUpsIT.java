package io.github.distributedsupervisor.compatibility.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** What needs a shop of its own: settings that are refused, jobs, and a replica of the database that is missing. */
@EnabledIfSystemProperty(named = Shop.POSTGRESQL, matches = ".+")
@ExtendWith(OutputCaptureExtension.class)
class TransactionSetUpsIT {

    private final Shop shop = new Shop();

    @AfterEach
    void stop() {
        shop.close();
    }

    @Test
    void transactionManagerOfAnotherDatabaseIsRefused() {
        try (Shop other = new Shop()) {
            assertThatThrownBy(() -> shop.start("shop.transactions-url=" + other.url))
                    .hasStackTraceContaining("transaction manager")
                    .hasStackTraceContaining("another DataSource");
        }
    }

    @Test
    void storeInAnotherDatabaseIsRefused() {
        try (Shop other = new Shop()) {
            assertThatThrownBy(() -> shop.start("shop.store-url=" + other.url))
                    .hasStackTraceContaining("transaction manager")
                    .hasStackTraceContaining("another DataSource");
        }
    }

    /** PostgreSQL refuses an isolation level after a savepoint, which the driver sets before most statements then. */
    @Test
    void isolationLevelWorksWithAutomaticSavepoints() {
        shop.start("spring.datasource.url=" + shop.url + "?autosave=always");
        Step.once("first", (services, context) -> services.note("ann", services.settings()));

        assertThat(shop.account("ann").depositSerializably("first", 100)).isEqualTo(100);

        shop.assertBooked("ann", 100);
        assertThat(shop.notes("ann")).containsExactly("serializable 10001ms 0");
    }

    @Test
    void jobBooksOnceForEachDueTimeThroughFailuresAndADeployment(CapturedOutput log) {
        shop.start("shop.billing=true");
        awaitMoreBills();

        Billing.FAILS.set(true);
        await().atMost(Shop.PATIENCE).until(() -> Billing.FAILED.size() >= 2);
        Billing.FAILS.set(false);
        awaitMoreBills();
        shop.start("shop.billing=true");
        shop.stopOldest();
        awaitMoreBills();

        assertThat(bills()).doesNotHaveDuplicates().doesNotContainAnyElementsOf(Billing.FAILED);
        assertThat(Billing.FAILED).as("a run that fails is not repeated").doesNotHaveDuplicates();
        assertThat(log).contains("voucher_is_used_once");
        await("a bill and the job's row from one transaction")
                .atMost(Shop.PATIENCE)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> !shop.column(
                                "select request from booking b, supervised_child c where c.child_name = 'billing' and b.xmin = c.xmin")
                        .isEmpty());
    }

    private List<String> bills() {
        return shop.column("select request from booking where account = 'billing'");
    }

    private void awaitMoreBills() {
        int before = bills().size();
        await().atMost(Shop.PATIENCE).until(() -> bills().size() >= before + 2);
    }

    /** An administrator who cancels the wait makes the commit look like a success, though only the primary has it. */
    @ParameterizedTest
    @ValueSource(strings = {"on", "off"})
    void cancelledWaitForTheReplicaIsAnUnknownOutcome(String synchronousCommit) {
        shop.sql.execute("alter database " + shop.database + " set synchronous_commit = " + synchronousCommit);
        shop.start();
        Account account = shop.account("ann");
        account.deposit("first", 100);
        CompletableFuture<Integer> session = new CompletableFuture<>();
        Step.once("second", (services, context) -> {
            requireReplica("missing");
            session.complete(services.jdbc()
                    .sql("select pg_backend_pid()")
                    .query(Integer.class)
                    .single());
        });

        CompletableFuture<Throwable> failure =
                Shop.inBackground(() -> catchThrowable(() -> account.depositWithoutReceipt("second", 20)));
        try {
            await().atMost(Shop.PATIENCE)
                    .until(() -> session.isDone()
                            && !shop.column(
                                            "select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep' and pid = ?",
                                            session.join())
                                    .isEmpty());
            assertThat(failure.join())
                    .isInstanceOf(OutcomeUnknownException.class)
                    .hasMessageContaining("replica");
        } finally {
            requireReplica("");
        }

        shop.assertBooked("ann", 100, 20);
        assertThat(account.deposit("third", 3)).isEqualTo(123);
    }

    /** Returns when commits follow the setting. The checkpointer tells them, so a checkpoint shows that it has read it. */
    private void requireReplica(String name) {
        shop.sql.execute("alter system set synchronous_standby_names = '" + name + "'");
        shop.sql.execute("select pg_reload_conf()");
        await().atMost(Shop.PATIENCE)
                .until(() -> shop.column("show synchronous_standby_names").contains(name));
        shop.sql.execute("checkpoint");
    }
}
