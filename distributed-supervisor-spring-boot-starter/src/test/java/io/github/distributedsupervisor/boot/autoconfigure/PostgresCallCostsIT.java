package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.wallets.Wallets;
import io.github.distributedsupervisor.boot.wallets.Wallets.Wallet;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.ToLongFunction;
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
    private static final String LOOKUPS = "SELECT key_hash.*supervised_receipt";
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

    /** The insertion shares the statement of the child's row. */
    @Test
    void aNewKeyAddsOneInsertionAndARetryOnlyOneQuery() {
        Wallet known = wallet("wallet", "known", 2);

        assertThat(sum("calls", LOOKUPS, () -> pay(known))).isZero();
        assertThat(perCall("calls", INSERTIONS, () -> pay(full))).isEqualTo(1);
        assertThat(perCall("calls", INSERTIONS + "|" + UPDATES, () -> pay(full)))
                .isEqualTo(1);
        assertThat(perCall("calls", RECEIPTS + "|" + UPDATES, () -> full.pay("key-0")))
                .isEqualTo(1);
        assertThat(perCall("calls", RECEIPTS, full::payWithoutKey)).isZero();
    }

    @Test
    void withoutATransactionOneQueryComesFirstAndOneStatementWritesTheRowAndTheReceipt() {
        Wallet known = wallet("wallet", "without-transaction", 2);

        Runnable call = () -> known.payWithoutTransaction("own-" + UUID.randomUUID());

        assertThat(perCall("calls", LOOKUPS, call)).isEqualTo(1);
        assertThat(perCall("calls", INSERTIONS + "|" + UPDATES, call)).isEqualTo(1);
    }

    @Test
    void aKeyedCallCostsTheSameBeside2000And200000Receipts() {
        String all = RECEIPTS + "|" + UPDATES;
        for (int receipts : List.of(2_000, 200_000)) {
            String id = "with-" + receipts;
            Wallet wallet = wallet("wallet", id, 1); // it reads its keys from the second call on
            addReceipts("wallet:" + id, receipts);

            assertThat(perCall("wal_bytes", all, () -> pay(wallet))).isBetween(500L, 1_100L);
            assertThat(perCall("rows", LOOKUPS, () -> pay(wallet))).isLessThan(25);
            assertThat(perCall("shared_blks_hit + shared_blks_read", all, () -> pay(wallet)))
                    .isLessThan(40);
        }
    }

    @Test
    void eachOfManyKeysIsRecognizedAfterARestartAndNewOnesNeedNoQuery() {
        Wallet wallet = wallet("wallet", "restarted", 600);
        node.getBean(DistributedSupervisor.class).operations().restart("wallet:restarted");
        IntStream.range(600, 700).forEach(i -> wallet.pay("key-" + i));

        assertThat(sum("calls", LOOKUPS, () -> pay(wallet))).isLessThan(CALLS / 3);
        assertThat(IntStream.range(0, 700)).allMatch(i -> wallet.pay("key-" + i) == i + 1);
        assertThat(wallet.balance()).isEqualTo(700 + CALLS);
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
    void aReadDoesNotEncodeAnImmutableState() {
        Wallets.Notes notes = node.getBean(DistributedSupervisor.class).entity(Wallets.Notes.class, "long");
        notes.add("x".repeat(100_000));

        assertThat(allocatedBy(notes::count)).isLessThan(20_000);
    }

    @Test
    void aLocalCallWakesOneThreadAndAllocatesLittle() {
        long bytes = allocatedBy(full::payWithoutKey);

        assertThat(medianOf(ThreadInfo::getWaitedCount, full::payWithoutKey)).isLessThanOrEqualTo(1);
        assertThat(bytes).isLessThan(36_000);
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
        return sum(column, statements, call) / CALLS;
    }

    private static long sum(String column, String statements, Runnable call) {
        sql.execute("SELECT pg_stat_statements_reset()");
        IntStream.range(0, CALLS).forEach(i -> call.run());
        String sum = "SELECT coalesce(sum(" + column + "), 0) FROM pg_stat_statements WHERE query ~ ?";
        return sql.queryForObject(sum, Long.class, statements);
    }

    /** Returns the median of what the threads of children allocate for a call. */
    private static long allocatedBy(Runnable call) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return medianOf(thread -> threads.getThreadAllocatedBytes(thread.getThreadId()), call);
    }

    private static long medianOf(ToLongFunction<ThreadInfo> counter, Runnable call) {
        long[] counts = new long[CALLS];
        for (int i = 0; i < CALLS; i++) {
            long before = ofChildThreads(counter);
            call.run();
            counts[i] = ofChildThreads(counter) - before;
        }
        Arrays.sort(counts);
        return counts[CALLS / 2];
    }

    private static long ofChildThreads(ToLongFunction<ThreadInfo> counter) {
        return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 0))
                .filter(thread -> thread.getThreadName().contains("-child-"))
                .mapToLong(counter)
                .sum();
    }
}
