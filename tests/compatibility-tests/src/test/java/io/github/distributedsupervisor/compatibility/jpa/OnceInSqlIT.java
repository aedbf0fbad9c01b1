package io.github.distributedsupervisor.compatibility.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.test.SupervisorCluster;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The state and the table agree after a node has died between the commit of a method and the save of its state. */
class OnceInSqlIT {

    private final CompletableFuture<Boolean> testEnded = new CompletableFuture<>();
    private final SupervisorCluster cluster = Shop.start();
    private String id = "";
    private int survivor;

    @AfterEach
    void stop() {
        testEnded.complete(true);
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jpa", "jdbc"})
    void retryAfterAKillIsBookedOnce(String access) {
        id = access + "-" + UUID.randomUUID();
        assertThat(account().deposit("first", 100)).isEqualTo(100);
        int host = cluster.awaitRunning("account:" + id).node();
        survivor = 1 - host;
        CompletableFuture<Boolean> committed = new CompletableFuture<>();
        AccountChild.AFTER_COMMIT.put("second", () -> {
            committed.complete(true);
            testEnded.join();
        });
        Account onHost = cluster.supervisor(host).entity("account", id, Account.class);
        var unused = CompletableFuture.runAsync(() -> onHost.deposit("second", 20), task -> new Thread(task).start());
        await().atMost(Duration.ofMinutes(1)).until(committed::isDone);

        cluster.kill(host);

        assertThat(account().balance()).as("without a retry").isEqualTo(120);
        assertThat(account().deposit("third", 3)).isEqualTo(123);
        assertThat(account().deposit("second", 20)).as("the first answer").isEqualTo(120);
        assertAgree(123, 3);
        assertThat(cluster.supervisor(survivor)
                        .whereis("account:" + id)
                        .orElseThrow()
                        .restarts())
                .isZero();

        lateCommit("fourth", 4, 4_000, 4_123);
        assertThatThrownBy(() -> account().deposit("fifth", 50_000)).hasMessageContaining("crashed");
        assertThat(account().deposit("fifth", 50_000)).isEqualTo(54_123);
        assertThatThrownBy(() -> account().deposit("fourth", 1)).hasMessageContaining("another amount");
        lateCommit("sixth", 6, 600_000, 654_123);
        assertThat(account().deposit("sixth", 600_000)).isEqualTo(654_123);
        assertAgree(654_123, 6);
    }

    /** As an earlier instance whose process was paused does it, after the present one has started. */
    private void lateCommit(String key, long number, long amount, long balance) {
        bookings().save(new Booking(id, key, number, amount, balance));
    }

    private void assertAgree(long cents, int rows) {
        List<Booking> table = bookings().findByAccountAndNumberGreaterThanOrderByNumber(id, 0);
        assertThat(table).hasSize(rows);
        assertThat(table.stream().mapToLong(row -> row.amount).sum()).isEqualTo(cents);
        assertThat(account().balance()).isEqualTo(cents);
    }

    private Account account() {
        return cluster.supervisor(survivor).entity("account", id, Account.class);
    }

    private Bookings bookings() {
        return cluster.node(survivor).applicationContext().getBean(JdbcBookings.class);
    }
}
