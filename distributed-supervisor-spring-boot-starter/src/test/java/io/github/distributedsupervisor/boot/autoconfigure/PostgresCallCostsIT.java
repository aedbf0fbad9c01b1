package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.wallets.Wallets;
import io.github.distributedsupervisor.boot.wallets.Wallets.Wallet;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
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

    @Test
    void aReadAndARetryAllocateNothingForOtherReceipts() {
        Wallet small = wallet("wallet", "small", 1);
        long margin = bytesOfFullRow() / 4;

        assertThat(allocatedBy(full::balance)).isLessThan(allocatedBy(small::balance) + margin);
        assertThat(allocatedBy(() -> full.pay("key-0"))).isLessThan(allocatedBy(() -> small.pay("key-0")) + margin);
    }

    /** The copies are the frame, the saved state, the buffer of the record, its content, and that of the driver. */
    @Test
    void aKeyedCallCopiesTheReceiptsFiveTimes() {
        Wallet empty = wallet("wallet", "empty", 0);

        long more = allocatedBy(() -> pay(full)) - allocatedBy(() -> pay(empty));

        assertThat((double) more / bytesOfFullRow()).isLessThan(5.5);
    }

    @Test
    void aTransactionalCallAddsFiveStatementsAndAReadWritesNothing() {
        assertThat(perCall("calls", "^SET LOCAL|pg_postmaster_start_time|" + UPDATES, () -> pay(full)))
                .isEqualTo(5);
        assertThat(perCall("calls", UPDATES, full::balance)).isZero();
    }

    @Test
    void aReadWithFastFailoverLogsAFewHundredBytesForASmallRow() {
        Wallet fast = wallet("fast-wallet", "small", 1);

        assertThat(perCall("wal_bytes", UPDATES, fast::balance)).isBetween(1L, 600L);
    }

    @Test
    void theOptionalScriptCompressesTheNextSaveWithLz4() {
        new ResourceDatabasePopulator(
                        new ClassPathResource("io/github/distributedsupervisor/boot/store/compression-postgresql.sql"))
                .execute(servers.admin("postgres").unpooled());

        pay(full);

        assertThat(ofFullRow("pg_column_compression(content)", String.class)).isEqualTo("lz4");
    }

    private static Wallet wallet(String type, String id, int receipts) {
        Wallet wallet = node.getBean(DistributedSupervisor.class).entity(type, id, Wallet.class);
        IntStream.range(0, receipts).forEach(i -> wallet.pay("key-" + i));
        return wallet;
    }

    private static void pay(Wallet wallet) {
        wallet.pay(UUID.randomUUID().toString());
    }

    private static long bytesOfFullRow() {
        return ofFullRow("length(content)", Long.class);
    }

    private static <T> T ofFullRow(String value, Class<T> type) {
        return sql.queryForObject("SELECT " + value + " FROM supervised_child WHERE child_name = 'wallet:full'", type);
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
