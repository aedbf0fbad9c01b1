package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.boot.costs.ShopNode;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.jdbc.core.JdbcTemplate;

/** What two processes cost their PostgreSQL, by its own statistics, and what callers learn when it refuses them. */
@EnabledIfSystemProperty(named = "postgresql.programs", matches = "true")
class PostgresCostsIT {

    private static final String LOADS = "query SIMILAR TO '%child_name, (content|CASE WHEN % THEN content END) FROM%'";
    private static final String UPDATES = "query LIKE '%UPDATE %.supervised_child SET%'";
    private static final String ANY = "query LIKE '%supervis%'";
    private static final int WATCHED_SECONDS = 35;

    private static PostgresServers servers;

    private final List<ShopProcess> nodes = new ArrayList<>();
    private String name;
    private TestDatabase database;
    private JdbcTemplate sql;
    private JdbcTemplate admin;

    @BeforeAll
    static void startServer() {
        servers = new PostgresServers();
        servers.restart("-c shared_preload_libraries=pg_stat_statements");
        servers.admin("postgres").sql().execute("CREATE EXTENSION pg_stat_statements");
    }

    @AfterAll
    static void stopServer() {
        servers.close();
    }

    @BeforeEach
    void startNodes(TestInfo test) throws IOException {
        name = test.getTestMethod().orElseThrow().getName().toLowerCase(Locale.ROOT);
        database = servers.create(name);
        sql = database.sql();
        admin = servers.admin("postgres").sql();
        start("usual");
        start("usual");
    }

    @AfterEach
    void killNodes() {
        nodes.forEach(ShopProcess::kill);
        setReadOnly(false);
    }

    private void start(String profile) throws IOException {
        ShopProcess node = new ShopProcess(database, nodes.size(), profile);
        nodes.add(node);
        soon().until(() -> node.ask("nodes"), Integer.toString(nodes.size())::equals);
    }

    private void replaceOldestNode(String profile) throws IOException {
        nodes.remove(0).stop();
        start(profile);
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofMillis(500));
    }

    private String ask(String command) {
        return nodes.get(0).ask(command);
    }

    private void awaitSleep() {
        soon().until(
                        () -> sql.queryForObject(
                                "SELECT count(*) FROM supervised_child WHERE phase <> 'PASSIVE' AND child_type NOT IN ('room', 'till')",
                                Long.class),
                        awake -> awake == 0);
    }

    private void awaitCounts(String counts) {
        soon().until(() -> ask("counts"), counts::equals);
    }

    private void resetStatistics() {
        admin.execute("SELECT pg_stat_statements_reset()");
    }

    private long sum(String column, String statements) {
        return admin.queryForObject(
                "SELECT coalesce(sum(" + column
                        + "), 0) FROM pg_stat_statements WHERE query NOT LIKE '%pg_stat%' AND query NOT LIKE '%count(*) FROM supervised_child WHERE phase%' AND "
                        + statements,
                Long.class);
    }

    /** Counts need a period, because they are about what does not happen. */
    private void watch() throws InterruptedException {
        resetStatistics();
        Thread.sleep(WATCHED_SECONDS * 1_000L);
    }

    private static long seen(String what, long value) {
        System.out.println("SEEN " + what + ": " + value);
        return value;
    }

    private static String nameOf(String type, int id) {
        return type + ":" + (ShopNode.FIRST_ID + id);
    }

    /** Copies the row with the id 0, until there are so many. */
    private void multiply(String type, int rows) {
        sql.update("""
        INSERT INTO supervised_child
        SELECT cluster_name, supervisor_name, child_type || ':' || n, child_type, phase, removed, incarnation, revision, updated_at,
            overlay(content PLACING (child_type || ':' || n)::bytea FROM position(child_name::bytea IN content)), due_at
        FROM supervised_child, generate_series(?, ?) n WHERE child_name = ?
        """, ShopNode.FIRST_ID + 1, ShopNode.FIRST_ID + rows - 1, nameOf(type, 0));
        sql.execute("VACUUM ANALYZE supervised_child");
    }

    @Test
    void readOfASleepingChildCostsOneLoadAndTwoUpdates() throws InterruptedException {
        for (String type : List.of("cart", "account")) {
            ask("call " + type + " 1 100 addOnce");
            awaitSleep();
        }
        soon().until(
                        () -> { // the comparison with the templates loads rows too
                            resetStatistics();
                            Thread.sleep(5_000);
                            return sum("rows", LOADS) == 0;
                        });
        for (String type : List.of("cart", "account")) {
            resetStatistics();
            ask("call " + type + " 1 100 read");
            long loads = seen("loads for 100 wakings of a " + type, sum("rows", LOADS));
            awaitSleep();
            Thread.sleep(5_000);

            // a start that takes more than a second costs two more
            assertThat(seen("updates for 100 wakings of a " + type, sum("rows", UPDATES)))
                    .isBetween(200L, 204L);
            assertThat(loads).isBetween(100L, 102L);
        }
    }

    @Test
    void sleepersCostLittleAndAreCounted() throws Exception {
        ask("call cart 0 0 add");
        awaitSleep();
        multiply("cart", 200_000);
        replaceOldestNode("usual");
        awaitCounts("{PASSIVE=200000}");
        Thread.sleep(10_000);

        watch();
        assertThat(seen("rows a second, idle", rowsRead() / WATCHED_SECONDS)).isLessThan(200);

        resetStatistics();
        for (int id = 1; id <= WATCHED_SECONDS; id++) {
            nodes.get(id % 2).ask("call cart " + id + " " + id + " read");
            Thread.sleep(1_000);
        }
        assertThat(seen("rows a second, with one call a second", rowsRead() / WATCHED_SECONDS))
                .isLessThan(400);

        nodes.get(1).ask("call cart 200000 202999 add");
        awaitCounts("{PASSIVE=203000}");
    }

    /** A count returns one row, but reads a block of an index for each 100 or more. */
    private long rowsRead() {
        String counts = "query LIKE '%GROUP BY child_type%'";
        return sum("rows", ANY)
                + 100 * sum("shared_blks_hit + shared_blks_read", counts + " AND query NOT LIKE '%due_at%'");
    }

    @Test
    void dueChildrenWithoutTheirClassWaitQuietly() throws Exception {
        ask("call voucher 0 0 remind 75");
        awaitSleep();
        replaceOldestNode("without-vouchers");
        replaceOldestNode("without-vouchers");
        multiply("voucher", 10_000);
        assertThat(ask("runs")).isEqualTo("0");

        awaitCounts("{WAITING=10000}");
        assertThat(ask("list WAITING")).isEqualTo("10000 [WAITING]");
        assertThat(ask("list PASSIVE")).isEqualTo("0 []");
        watch();
        assertThat(seen("updates of waiting rows", sum("rows", UPDATES))).isZero();
        assertThat(seen("bytes of WAL a second", sum("wal_bytes", ANY) / WATCHED_SECONDS))
                .isLessThan(5_000);
        assertThat(seen("rows a second beside waiting ones", sum("rows", ANY) / WATCHED_SECONDS))
                .isLessThan(200);

        replaceOldestNode("usual");
        soon().until(() -> nodes.get(1).ask("runs"), "10000"::equals);
        awaitCounts("{PASSIVE=10000}");
    }

    @Test
    void lockedRowsHoldUpNobodyElse() throws Exception {
        ask("call cart 1 206 add");
        awaitSleep();
        seen("ms of a waking", Long.parseLong(ask("call cart 7 106 read")));
        try (Connection other = DriverManager.getConnection(database.url(), "shop", "");
                Statement statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute(
                    "SELECT 1 FROM supervised_child WHERE child_name <= '" + nameOf("cart", 6) + "' FOR UPDATE");
            nodes.forEach(node -> node.ask("retry cart 1 6 read"));
            await().during(Duration.ofSeconds(5))
                    .atMost(Duration.ofSeconds(10))
                    .until(
                            () -> admin.queryForObject(
                                    "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'", Long.class),
                            waiting -> waiting == 0);

            seen("ms of a waking beside locked rows", Long.parseLong(ask("call cart 107 206 read")));
            assertThat(failures())
                    .hasSizeGreaterThanOrEqualTo(12)
                    .allMatch(failure -> failure.contains("holds a lock on its row"));
        }
        ask("call cart 1 6 read");
    }

    private List<String> failures() {
        return nodes.stream()
                .flatMap(node -> Stream.of(node.ask("failures").split("\t", -1)))
                .filter(failure -> !failure.isEmpty())
                .toList();
    }

    private void setReadOnly(boolean on) {
        admin.execute("ALTER SYSTEM SET default_transaction_read_only = " + on);
        admin.execute("SELECT pg_reload_conf()");
    }

    @Test
    void callersLearnWhatTheDatabaseRefuses() throws InterruptedException {
        for (String type : List.of("cart", "account", "room", "till")) {
            ask("call " + type + " 1 4 addOnce");
        }
        JdbcTemplate owner = servers.admin(name).sql();
        String trigger = "CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE %s; END $$;"
                + " CREATE TRIGGER refuse BEFORE INSERT OR UPDATE ON supervised_child FOR EACH ROW EXECUTE FUNCTION refuse()";
        Runnable dropTrigger = () -> owner.execute("DROP FUNCTION refuse CASCADE");

        refuse("read-only", () -> setReadOnly(true), () -> setReadOnly(false));
        refuse(
                "No space left",
                () -> owner.execute(trigger.formatted("disk_full USING MESSAGE = 'No space left on device'")),
                dropTrigger);
        refuse("closed for the audit", () -> owner.execute(trigger.formatted("'closed for the audit'")), dropTrigger);
        refuse(
                "permission denied",
                () -> owner.execute("REVOKE INSERT, UPDATE ON supervised_child FROM shop"),
                () -> owner.execute("GRANT ALL ON supervised_child TO shop"));
    }

    private int newId = 100;

    /** Calls children that sleep, that are awake and that are new, on both nodes. */
    private void refuse(String cause, Runnable begin, Runnable end) throws InterruptedException {
        awaitSleep();
        begin.run();
        Supplier<Long> logins =
                () -> admin.queryForObject("SELECT sessions FROM pg_stat_database WHERE datname = ?", Long.class, name);
        Supplier<Long> rollbacks = () ->
                admin.queryForObject("SELECT xact_rollback FROM pg_stat_database WHERE datname = ?", Long.class, name);
        newId += 10;
        for (ShopProcess node : nodes) {
            for (String callers : List.of(
                    "cart 1 4 read",
                    "account 1 4 add",
                    "room 1 2 add",
                    "room 3 4 addOnce",
                    "till 1 2 add",
                    "till 3 4 addOnce",
                    "cart " + newId + " " + (newId + 3) + " add")) {
                node.ask("retry " + callers);
            }
        }
        Thread.sleep(8_000);
        long loginsBefore = logins.get();
        long rollbacksBefore = rollbacks.get();
        Thread.sleep(12_000);
        long newLogins = seen("logins in 12 s, " + cause, logins.get() - loginsBefore);
        seen("failed statements in 12 s, " + cause, rollbacks.get() - rollbacksBefore);
        List<String> failures = failures();
        end.run();

        seen("exceptions, " + cause, failures.size());
        assertThat(failures)
                .hasSizeGreaterThan(40)
                .allMatch(failure -> failure.contains(cause))
                .noneMatch(failure -> failure.contains("child-threads") || failure.contains("crashed"));
        assertThat(newLogins).isLessThan(24);
        for (String type : List.of("cart", "account", "room", "till")) {
            soon().untilAsserted(() -> nodes.get(1).ask("call " + type + " 1 4 add"));
        }
    }

    @Test
    void damagedRowIsUnreadableUntilItIsRepaired() {
        ask("call cart 1 1 remind 25");
        ask("call cart 2 3 add");
        awaitSleep();
        sql.execute("CREATE TABLE backup AS SELECT child_name, content FROM supervised_child");
        sql.update(
                "UPDATE supervised_child SET content = substring(content FOR 20) WHERE child_name <= ?",
                nameOf("cart", 2));

        nodes.get(1).ask("retry cart 2 2 read");
        awaitCounts("{PASSIVE=1, UNREADABLE=2}");
        assertThat(failures()).isNotEmpty().allMatch(failure -> failure.contains("cannot be read"));
        assertThat(ask("list UNREADABLE")).isEqualTo("2 [UNREADABLE]");
        assertThat(ask("list PASSIVE")).isEqualTo("1 [PASSIVE]");

        sql.update("UPDATE supervised_child c SET content = b.content FROM backup b WHERE b.child_name = c.child_name");
        await().atMost(Duration.ofSeconds(40))
                .until(() -> nodes.stream().anyMatch(node -> node.ask("runs").equals("1")));
        awaitCounts("{PASSIVE=3}");
    }
}
