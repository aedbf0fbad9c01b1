package io.github.distributedsupervisor.boot.autoconfigure;

import static io.github.distributedsupervisor.boot.autoconfigure.LeaseStoreContract.ONE;
import static io.github.distributedsupervisor.boot.autoconfigure.LeaseStoreContract.TWO;
import static io.github.distributedsupervisor.boot.autoconfigure.LeaseStoreContract.lease;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.internal.records.LeaseStore;
import io.github.distributedsupervisor.internal.records.rows.ClusterDatabase;
import io.github.distributedsupervisor.internal.turn.transactions.BrokenTransactionException;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/** What a renewal costs on PostgreSQL, and when it must fail. */
@EnabledIfSystemProperty(named = "postgresql.programs", matches = "true")
class PostgresLeaseIT {

    /** Enough for the driver to prepare the statement. */
    private static final int ROUNDS = 20;

    private static final String WITH_STATISTICS = "-c shared_preload_libraries=pg_stat_statements";

    private static PostgresServers servers;
    private static TestDatabase direct;
    private static TestDatabase pooled;
    private static JdbcTemplate admin;

    private final AtomicLong beat = new AtomicLong();

    @BeforeAll
    static void startServer() throws IOException {
        servers = new PostgresServers();
        servers.restart(WITH_STATISTICS);
        direct = servers.create("leases");
        pooled = servers.pooled("leases", 10);
        admin = servers.admin("leases").sql();
        admin.execute("CREATE EXTENSION pg_stat_statements");
        admin.execute("ALTER DATABASE leases SET default_transaction_isolation = 'serializable'");
    }

    @AfterAll
    static void stopServer() {
        servers.close();
    }

    private static String urlOf(String way) {
        return switch (way) {
            case "direct" -> direct.url();
            case "simple" -> direct.url() + "?preferQueryMode=simple";
            case "pooled" -> pooled.url();
            default -> pooled.url().replace("prepareThreshold=0", "preferQueryMode=simple");
        };
    }

    private static void withStore(String url, ThrowingConsumer<ClusterDatabase> test) {
        StoreContexts.runner()
                .withPropertyValues(new TestDatabase(url, "shop", "").mode("shop-" + UUID.randomUUID()))
                .withPropertyValues("distributed-supervisor.store.initialize-schema=always")
                .run(context -> test.accept(StoreContexts.storeOf(context)));
    }

    private void withLease(String url, ThrowingConsumer<LeaseStore> test) {
        withStore(url, store -> {
            LeaseStore leases = store.openLeases();
            leases.begin(lease(ONE, beat.incrementAndGet()));
            test.accept(leases);
        });
    }

    private void renew(LeaseStore leases) {
        assertThat(leases.renew(lease(ONE, beat.incrementAndGet())).leases()).contains(lease(ONE, beat.get()));
    }

    /** Returns when new sessions have the value. */
    private static void set(String setting, String value) {
        admin.execute("ALTER SYSTEM SET " + setting + " = '" + value + "'");
        admin.execute("SELECT pg_reload_conf()");
        await().until(() -> admin.queryForObject("SHOW " + setting, String.class), value::equals);
    }

    @ParameterizedTest
    @ValueSource(strings = {"direct", "simple", "pooled", "pooled and simple"})
    void renewalIsOneRoundTrip(String way) throws IOException {
        try (Relay relay = new Relay(urlOf(way))) {
            withLease(relay.url(), leases -> {
                int least = Integer.MAX_VALUE; // the application's pool may still be logging in
                for (int attempt = 0; attempt < 5; attempt++) {
                    renew(leases);
                    int before = relay.roundTrips();
                    for (int round = 0; round < ROUNDS; round++) {
                        renew(leases);
                    }
                    least = attempt == 0 ? least : Math.min(least, relay.roundTrips() - before);
                }
                assertThat(least).isEqualTo(ROUNDS);
            });
        }
    }

    /** A commit that waits for the disk also waits for the synchronous replica, which is missing here. */
    @ParameterizedTest
    @ValueSource(strings = {"direct", "simple", "pooled", "pooled and simple"})
    void onlyARenewalCommitsWithoutWaiting(String way) {
        withLease(urlOf(way), leases -> {
            leases.begin(lease(TWO, 1));
            set("synchronous_standby_names", "missing");
            try {
                renew(leases);
                assertThatThrownBy(() -> leases.end(lease(TWO, 1))).isInstanceOf(DataAccessException.class);
            } finally {
                set("synchronous_standby_names", "");
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"direct", "pooled"})
    void readOnlyServerRenewsNoLease(String way) {
        withLease(urlOf(way), leases -> {
            set("default_transaction_read_only", "on");
            try {
                await().untilAsserted(
                                () -> assertThatThrownBy(() -> renew(leases)).hasMessageContaining("read-only"));
            } finally {
                set("default_transaction_read_only", "off");
            }
        });
    }

    @Test
    void newServerBehindAPoolerFailsOneRenewal() {
        withLease(pooled.url(), leases -> {
            servers.restart(WITH_STATISTICS);
            await().atMost(Duration.ofSeconds(40))
                    .ignoreExceptions()
                    .untilAsserted(() -> pooled.sql().execute("SELECT 1"));

            assertThatThrownBy(() -> renew(leases)).hasMessageContaining("has been replaced");
            renew(leases);
        });
    }

    @Test
    void renewalThatHasWaitedForTheEndOfItsLeaseDoesNotReadIt() {
        withLease(direct.url(), leases -> {
            try (Connection other = direct.unpooled().getConnection();
                    Statement statement = other.createStatement()) {
                other.setAutoCommit(false);
                statement.execute("DELETE FROM supervisor_group WHERE supervisor_name = '" + ONE + "'");
                CompletableFuture<LeaseStore.Reading> renewal =
                        CompletableFuture.supplyAsync(() -> leases.renew(lease(ONE, 2)));
                await().pollInterval(Duration.ofMillis(10))
                        .until(() -> !admin.queryForList(
                                        "SELECT 1 FROM pg_stat_activity WHERE wait_event_type = 'Lock'")
                                .isEmpty());
                other.commit();

                assertThat(renewal.join().leases()).isEmpty();
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"direct", "simple", "pooled"})
    void userWithoutSpecialRightsRollsBackTheTurnsOfAnEndedLease(String way) {
        withStore(urlOf(way), store -> {
            try (FrozenTurns turns = new FrozenTurns(new TestDatabase(urlOf(way), "shop", ""), store)) {
                turns.assertThatTheEndOfALeaseRollsBackItsTurnsAlone();
            }
        });
    }

    @Test
    void turnOfAnotherRoleKeepsItsLocksButNotItsLease() {
        withStore(direct.url(), store -> {
            try (FrozenTurns turns = new FrozenTurns(servers.admin("leases"), store)) {
                LeaseStore leases = store.openLeases();
                leases.begin(lease(TWO, 1));
                Connection frozen = turns.begin(TWO);

                assertThat(leases.end(lease(TWO, 1))).isTrue();
                leases.rollBackTurnsOf(TWO);

                assertThat(frozen.isValid(1)).isTrue();
                assertThat(leases.begin(lease(ONE, 1)).leases()).containsExactly(lease(ONE, 1));
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"direct", "pooled"})
    void labelFollowsTheNameOfTheApplicationUntilTheTransactionEnds(String way) {
        String name = "the shop's ".repeat(5);
        String url = urlOf(way) + (way.equals("direct") ? "?" : "&") + "ApplicationName="
                + URLEncoder.encode(name, StandardCharsets.UTF_8);
        withStore(direct.url(), store -> {
            try (FrozenTurns turns = new FrozenTurns(new TestDatabase(url, "shop", ""), store)) {
                Connection connection = turns.begin(ONE);
                for (int turn = 0; turn < 3; turn++) {
                    assertThat(Sql.ask(connection, "current_setting('application_name')"))
                            .isEqualTo("the shop_s the shop_s the shop_s the sh ~lease-" + ONE);
                    connection.commit();
                    assertThat(Sql.ask(connection, "current_setting('application_name')"))
                            .isEqualTo(name);
                    turns.under(ONE).begin(connection, 10);
                }
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"application_name = 'ann'", "idle_in_transaction_session_timeout = 0"})
    void methodMayChangeASettingThatMarksItsTransactionButMayNotEndIt(String setting) {
        withStore(direct.url(), store -> {
            try (FrozenTurns turns = new FrozenTurns(direct, store)) {
                new ChildRows(store).save(StoreContexts.ann(1));
                Connection connection = turns.begin(ONE);
                Sql.execute(connection, "SET LOCAL " + setting);
                ThrowingCallable write = () -> assertThat(turns.under(ONE)
                                .write(connection, "ann", StoreContexts.ann(2), List.of(), List.of(), null))
                        .isTrue();

                assertThatCode(write).doesNotThrowAnyException();
                connection.rollback();
                assertThatThrownBy(write).isInstanceOf(BrokenTransactionException.class);
            }
        });
    }

    /** Each version of the row makes room for the next in its page, so neither the table nor its index needs a vacuum. */
    @Test
    void renewalsLeaveTheTableAsSmallAsItWas() {
        withLease(direct.url(), leases -> {
            admin.execute("VACUUM FULL supervisor_group");
            String size = "SELECT pg_relation_size('supervisor_group') + pg_indexes_size('supervisor_group')";
            long before = admin.queryForObject(size, Long.class);
            for (int round = 0; round < 2_400; round++) {
                renew(leases);
            }
            assertThat(admin.queryForObject(size, Long.class)).isLessThanOrEqualTo(before + 2 * 8_192);
        });
    }

    @Test
    void renewalSkipsTheVersionsThatALongTransactionKeeps() {
        withStore(direct.url(), store -> {
            LeaseStore leases = store.openLeases();
            admin.execute("DELETE FROM supervisor_group");
            store.openGroup().insert(ClusterDatabaseContract.row(1));
            leases.begin(lease(ONE, 0));
            leases.begin(lease(TWO, 0));
            try (Connection other = direct.unpooled().getConnection()) {
                other.setAutoCommit(false);
                Sql.execute(other, "SELECT txid_current()");
                admin.execute(
                        "DO $$ BEGIN FOR i IN 1..3000 LOOP UPDATE supervisor_group SET term = i; END LOOP; END $$");
                admin.execute("VACUUM ANALYZE supervisor_group");
                admin.execute("SELECT pg_stat_statements_reset()");

                for (int round = 0; round < ROUNDS; round++) {
                    renew(leases);
                }

                assertThat(admin.queryForObject("SELECT pg_relation_size('supervisor_group') / 8192", Long.class))
                        .isGreaterThan(200);
                assertThat(admin.queryForObject(
                                "SELECT sum(shared_blks_hit + shared_blks_read) / sum(calls) FROM pg_stat_statements WHERE query LIKE '%SET beat%'",
                                Long.class))
                        .as("blocks for each renewal")
                        .isLessThan(50);
            }
        });
    }
}
