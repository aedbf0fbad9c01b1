package io.github.distributedsupervisor.boot.autoconfigure;

import static io.github.distributedsupervisor.boot.autoconfigure.LeaseStoreContract.lease;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.github.distributedsupervisor.internal.records.GroupStore;
import io.github.distributedsupervisor.internal.records.LeaseStore;
import io.github.distributedsupervisor.internal.records.rows.StoreBusyException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;
import org.springframework.test.util.ReflectionTestUtils;

/** What the connection for the list does when the way to a database server breaks. */
abstract class ClusterServerContract extends ClusterDatabaseContract {

    private static final Duration LEASE = Duration.ofSeconds(3);

    private static Throwable failsWithinALease(Runnable statement) {
        long begun = System.nanoTime();
        Throwable failure = catchThrowable(statement::run);
        assertThat(failure).isInstanceOfAny(DataAccessException.class, StoreBusyException.class);
        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(LEASE);
        return failure;
    }

    @Test
    void brokenConnectionFailsOneCallAndIsReplacedByTheNext() throws IOException {
        try (Relay relay = new Relay(database().url())) {
            runner().withPropertyValues("spring.datasource.url=" + relay.url()).run(context -> {
                GroupStore group = groupOf(context);
                group.insert(row(1, A));

                relay.cut();
                failsWithinALease(group::read);
                assertThat(group.read()).isEqualTo(row(1, A));

                relay.silence();
                assertThat(failsWithinALease(() -> group.beat(row(1, A))))
                        .hasMessageContainingAll("has not answered", "network", "synchronous replica");
                assertThat(group.beat(row(1, A))).isTrue();

                relay.silence();
                failsWithinALease(() -> group.replace(row(1, A), row(2, B)));
                assertThat(group.replace(row(1, A), row(2, B))).isTrue();
                relay.cut();
            });
        }
    }

    @Test
    void eachSupervisorLearnsThatTheConnectionOfTheLeasesHasBroken() throws IOException {
        try (Relay relay = new Relay(database().url())) {
            runner().withPropertyValues("spring.datasource.url=" + relay.url()).run(context -> {
                LeaseStore first = databaseOf(context).openLeases();
                LeaseStore second =
                        context.getBean(ChildStores.class).storeOf("second").openLeases();
                first.begin(lease(ONE, 1));
                second.begin(lease(TWO, 1));
                AtomicLong beat = new AtomicLong(1);

                for (Runnable fault : List.<Runnable>of(relay::cut, relay::silence)) {
                    fault.run();
                    failsWithinALease(() -> first.renew(lease(ONE, beat.incrementAndGet())));
                    assertThat(first.renew(lease(ONE, beat.incrementAndGet())).leases())
                            .containsExactly(lease(ONE, beat.get()));
                    failsWithinALease(() -> second.renew(lease(TWO, beat.incrementAndGet())));
                    assertThat(second.renew(lease(TWO, beat.incrementAndGet())).leases())
                            .containsExactly(lease(TWO, beat.get()));
                }
                relay.cut();
            });
        }
    }

    @Test
    void endOfALeaseRollsBackItsTurnsAlone() {
        runner().run(context -> {
            try (FrozenTurns turns = new FrozenTurns(database(), databaseOf(context))) {
                turns.assertThatTheEndOfALeaseRollsBackItsTurnsAlone();
            }
        });
    }

    @Test
    void renewalPassesAHeartbeatThatWaits() {
        runner().withPropertyValues("distributed-supervisor.store.max-connections=2")
                .run(context -> {
                    GroupStore group = groupOf(context);
                    LeaseStore leases = databaseOf(context).openLeases();
                    group.insert(row(1, A));
                    leases.begin(lease(ONE, 1));
                    try (Connection other = database().unpooled().getConnection();
                            PreparedStatement lock = other.prepareStatement(
                                    "SELECT 1 FROM supervisor_group WHERE cluster_name = ? AND supervisor_name = 'rooms' FOR UPDATE")) {
                        other.setAutoCommit(false);
                        lock.setString(1, cluster);
                        lock.execute();
                        CompletableFuture<Boolean> heartbeat =
                                CompletableFuture.supplyAsync(() -> group.beat(row(1, A)));
                        await().pollInterval(Duration.ofMillis(10)).until(this::heartbeatWaits);

                        assertThat(leases.renew(lease(ONE, 2)).leases()).containsExactly(lease(ONE, 2));

                        other.rollback();
                        assertThat(heartbeat.join()).as("before its time limit").isTrue();
                    }
                });
    }

    private boolean heartbeatWaits() {
        String running = database().url().contains("postgresql")
                ? "SELECT query FROM pg_stat_activity WHERE wait_event_type = 'Lock'"
                : "SELECT info FROM information_schema.processlist WHERE info IS NOT NULL";
        return database().sql().queryForList(running, String.class).stream()
                .anyMatch(sql -> sql.contains("SET beat = beat + 1"));
    }

    @Test
    void serverThatAcceptsButDoesNotAnswerIsGivenUp() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                Relay relay = new Relay(database().url())) {
            runner().withPropertyValues("spring.datasource.url=" + relay.url()).run(context -> {
                GroupStore group = groupOf(context);
                HikariDataSource settings = context.getBean(HikariDataSource.class);
                ReflectionTestUtils.setField(
                        settings,
                        "jdbcUrl",
                        database().url().replaceFirst(":\\d+/", ":" + silent.getLocalPort() + "/"));
                relay.cut();
                failsWithinALease(group::read); // ends the connection of the start

                failsWithinALease(group::read);
            });
        }
    }
}
