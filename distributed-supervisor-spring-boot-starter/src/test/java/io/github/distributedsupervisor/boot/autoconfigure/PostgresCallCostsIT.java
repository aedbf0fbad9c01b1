package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.wallets.Wallets;
import io.github.distributedsupervisor.boot.wallets.Wallets.Wallet;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** Counts what one call costs: allocated bytes, statements and WAL. */
@EnabledIfSystemProperty(named = "postgresql.programs", matches = "true")
class PostgresCallCostsIT {

    private static final int CALLS = 21;
    private static final String UPDATES = "UPDATE .*supervised_child SET updated_at";
    private static final String LOOKUPS = "SELECT key_hash, .*supervised_receipt";
    private static final String INSERTIONS = "INSERT INTO .*supervised_receipt";
    private static final String RECEIPTS = LOOKUPS + "|" + INSERTIONS;

    private static PostgresServers servers;
    private static ConfigurableApplicationContext node;
    private static JdbcTemplate sql;
    private static Wallet full;

    @BeforeAll
    static void start() {
        servers = new PostgresServers();
        servers.restart("-c shared_preload_libraries=pg_stat_statements -c full_page_writes=off");
        TestDatabase database = servers.admin("postgres");
        sql = database.sql();
        sql.execute("CREATE EXTENSION pg_stat_statements");
        node = new SpringApplicationBuilder(Wallets.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.datasource.url=" + database.url(),
                        "spring.datasource.username=" + database.user(),
                        "spring.datasource.password=" + database.password(),
                        // pg_stat_statements counts a prepared SET only once
                        "spring.datasource.hikari.data-source-properties.prepareThreshold=0",
                        "distributed-supervisor.cluster.name=call-costs",
                        "distributed-supervisor.store.initialize-schema=always")
                .run();
        full = wallet("wallet", "full", 600);
    }

    @AfterAll
    static void stop() {
        if (node != null) {
            node.close();
        }
        servers.close();
    }

    /** The insertion shares the round trip of the child's row, so the query is the only further one. */
    @Test
    void aKeyedCallAddsOneQueryAndOneInsertionAndARetryOnlyTheQuery() {
        assertThat(perCall("calls", LOOKUPS, () -> pay(full))).isEqualTo(1);
        assertThat(perCall("calls", INSERTIONS, () -> pay(full))).isEqualTo(1);
        assertThat(perCall("calls", RECEIPTS + "|" + UPDATES, () -> full.pay("key-0")))
                .isEqualTo(1);
        assertThat(perCall("calls", RECEIPTS, full::payWithoutKey)).isZero();
    }

    @Test
    void withoutATransactionOneStatementWritesTheRowAndTheReceipt() {
        assertThat(perCall(
                        "calls",
                        RECEIPTS + "|" + UPDATES,
                        () -> full.payWithoutTransaction("own-" + UUID.randomUUID())))
                .isEqualTo(2);
    }

    @Test
    void aKeyedCallCostsTheSameBeside2000And200000Receipts() {
        Wallet few = wallet("wallet", "few", 20);
        Wallet many = wallet("wallet", "many", 20);
        addReceipts("wallet:few", 2_000);
        addReceipts("wallet:many", 200_000);
        String all = RECEIPTS + "|" + UPDATES;

        for (Wallet each : List.of(few, many)) {
            assertThat(perCall("wal_bytes", all, () -> pay(each))).isBetween(500L, 2_500L);
            assertThat(perCall("shared_blks_hit + shared_blks_read", all, () -> pay(each)))
                    .isLessThan(40);
        }
    }

    private static void addReceipts(String child, int count) {
        sql.update(
                "INSERT INTO supervised_receipt SELECT cluster_name, supervisor_name, child_name,"
                        + " decode(md5(n::text), 'hex'), expires_at, recent_until, content FROM generate_series(1, ?) n,"
                        + " (SELECT * FROM supervised_receipt WHERE child_name = ? LIMIT 1) r",
                count,
                child);
    }

    @Test
    void aReadAndARetryAllocateNothingForOtherReceipts() {
        Wallet small = wallet("wallet", "small", 1);
        long margin = 15_000;

        assertThat(allocatedBy(full::balance)).isLessThan(allocatedBy(small::balance) + margin);
        assertThat(allocatedBy(() -> full.pay("key-0"))).isLessThan(allocatedBy(() -> small.pay("key-0")) + margin);
        assertThat(ofRow("full", "length(content)", Long.class)).isLessThan(2_000);
    }

    @Test
    void aTransactionalCallAddsFiveStatementsAndAReadWritesNothing() {
        assertThat(perCall("calls", "^SET LOCAL|pg_postmaster_start_time|" + UPDATES, () -> pay(full)))
                .isEqualTo(5);
        assertThat(perCall("calls", UPDATES, full::balance)).isZero();
    }

    @Test
    void aReadWithFastFailoverLogsNothing() {
        Wallet fast = wallet("fast-wallet", "small", 1);

        assertThat(perCall("wal_bytes", UPDATES, fast::balance)).isZero();
    }

    @Test
    void theOptionalScriptCompressesTheNextSaveWithLz4() {
        new ResourceDatabasePopulator(
                        new ClassPathResource("io/github/distributedsupervisor/boot/store/compression-postgresql.sql"))
                .execute(servers.admin("postgres").unpooled());

        wallet("wallet", "large", 0).statement("key");

        assertThat(ofRow("large", "pg_column_compression(content)", String.class))
                .isEqualTo("lz4");
    }

    private static Wallet wallet(String type, String id, int receipts) {
        Wallet wallet = node.getBean(DistributedSupervisor.class).entity(type, id, Wallet.class);
        IntStream.range(0, receipts).forEach(i -> wallet.pay("key-" + i));
        return wallet;
    }

    private static void pay(Wallet wallet) {
        wallet.pay(UUID.randomUUID().toString());
    }

    private static <T> T ofRow(String id, String value, Class<T> type) {
        return sql.queryForObject(
                "SELECT " + value + " FROM supervised_child WHERE child_name = ?", type, "wallet:" + id);
    }

    private static long perCall(String column, String statements, Runnable call) {
        sql.execute("SELECT pg_stat_statements_reset()");
        IntStream.range(0, CALLS).forEach(i -> call.run());
        String sum = "SELECT coalesce(sum(" + column + "), 0) FROM pg_stat_statements WHERE query ~ ?";
        return sql.queryForObject(sum, Long.class, statements) / CALLS;
    }

    /** Returns the median of what the threads of children allocate for a call. */
    private static long allocatedBy(Runnable call) {
        long[] bytes = new long[CALLS];
        for (int i = 0; i < CALLS; i++) {
            long before = allocated();
            call.run();
            bytes[i] = allocated() - before;
        }
        Arrays.sort(bytes);
        return bytes[CALLS / 2];
    }

    private static long allocated() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return Stream.of(threads.dumpAllThreads(false, false, 0))
                .filter(thread -> thread.getThreadName().contains("-child-"))
                .mapToLong(thread -> threads.getThreadAllocatedBytes(thread.getThreadId()))
                .sum();
    }
}
