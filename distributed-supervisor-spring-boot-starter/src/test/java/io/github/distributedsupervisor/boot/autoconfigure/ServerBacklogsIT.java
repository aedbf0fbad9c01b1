package io.github.distributedsupervisor.boot.autoconfigure;

import static io.github.distributedsupervisor.internal.bridge.MessageTable.Types.NONE_HALTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.MessageTable.Head;
import io.github.distributedsupervisor.internal.bridge.MessageTable.Types;
import io.github.distributedsupervisor.internal.bridge.RetryRules;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** Counts what the server reads beside a backlog and ten times that: pages on PostgreSQL, and rows on MySQL. */
@EnabledIf(Clusters.HAS_SERVER)
class ServerBacklogsIT {

    /** Enough for PostgreSQL to consider a generic plan. */
    private static final int RUNS = 15;

    private static final String SNAPSHOT = "SELECT COUNT(*) FROM supervised_message";
    private static final long NOW = 1_000;
    private static final long LATER = NOW + 3_600_000;

    private final TestDatabase database = MessageStore.newDatabase();
    private final JdbcTemplate sql = database.sql();
    private final boolean postgres = database.url().startsWith("jdbc:postgresql");

    @BeforeEach
    void createTable() {
        new MessageStore(database).close();
        sql.execute("ALTER TABLE supervised_message "
                + (postgres ? "SET (autovacuum_enabled = false)" : "STATS_AUTO_RECALC = 0"));
    }

    /** Inserts due messages, which have failed if they have a time for a retry. A {@code #} becomes their number. */
    private void insert(String receiver, int count, long retryAt) {
        String row = "('shop', 'rooms', '" + receiver + "', 0, 1, " + retryAt + (retryAt > 0 ? ", 'down'" : ", NULL")
                + ", '')";
        sql.execute("INSERT INTO supervised_message"
                + " (cluster_name, supervisor_name, receiver, due_at, due_since, retry_at, failure, content) VALUES "
                + IntStream.range(0, count)
                        .mapToObj(i -> row.replace("#", count + "-" + i))
                        .collect(Collectors.joining(", ")));
    }

    private void analyze() {
        sql.execute((postgres ? "ANALYZE" : "ANALYZE TABLE") + " supervised_message");
    }

    private long readSoFar() {
        if (!postgres) {
            return sql.query("SHOW GLOBAL STATUS LIKE 'Handler_read%'", (row, number) -> row.getLong(2)).stream()
                    .mapToLong(Long::longValue)
                    .sum();
        }
        return statistic("heap_blks_read + heap_blks_hit + idx_blks_read + idx_blks_hit FROM pg_statio_user_tables");
    }

    private long statistic(String selected) {
        // a session reports its counts when it ends
        String sessions = "SELECT COUNT(*) FROM pg_stat_activity WHERE datname = current_database() AND query <> '"
                + SNAPSHOT + "'";
        Clusters.await().until(() -> sql.queryForObject(sessions, Long.class) == 1);
        return sql.queryForObject("SELECT " + selected + " WHERE relname = 'supervised_message'", Long.class);
    }

    private long rowsSoFar() {
        return postgres
                ? statistic("SUM(idx_tup_read) FROM pg_stat_user_indexes")
                        + statistic("seq_tup_read FROM pg_stat_user_tables")
                : readSoFar();
    }

    private long pagesSoFar() {
        return postgres
                ? readSoFar()
                : sql.query(
                                "SHOW GLOBAL STATUS LIKE 'Innodb_buffer_pool_read_requests'",
                                (row, number) -> row.getLong(2))
                        .get(0);
    }

    /** Leaves out the first two runs, from which a node learns. */
    private long steadyCostOf(String what, LongSupplier soFar, Consumer<MessageTable> query) {
        long learning = leastCostOf(2, soFar, query);
        long cost = (leastCostOf(2 + RUNS, soFar, query) - learning) / RUNS;
        System.out.println(what + ": " + cost + " for each run");
        return cost;
    }

    /** InnoDB counts its own work in the background too, which can only add to a cost. */
    private long leastCostOf(int runs, LongSupplier soFar, Consumer<MessageTable> query) {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < (postgres ? 1 : 5); i++) {
            long before = soFar.getAsLong();
            try (MessageStore store = new MessageStore(database)) {
                Collections.nCopies(runs, store.table).forEach(query);
            }
            least = Math.min(least, soFar.getAsLong() - before);
        }
        return least;
    }

    private long costOf(String what, Consumer<MessageTable> query) {
        long before = readSoFar();
        try (MessageStore store = new MessageStore(database)) {
            Collections.nCopies(RUNS, store.table).forEach(query);
        }
        long cost = (readSoFar() - before) / RUNS;
        System.out.println(what + ": " + cost + (postgres ? " pages" : " rows") + " for each read");
        return cost;
    }

    /** Checks the cost with statistics from before the backlog, with new ones, and without the optional index. */
    private void staysCheap(String what, int size, IntConsumer backlog, Consumer<MessageTable> query) {
        backlog.accept(size);
        long small = costOf(what + ", " + size, query);
        backlog.accept(9 * size);
        long large = costOf(what + ", ten times as many", query);
        analyze();
        long analyzed = costOf(what + ", with new statistics", query);
        dropOptionalIndex();
        long withoutIndex = costOf(what + ", without the index", query);

        assertThat(Math.max(large, analyzed)).isLessThan(small + 20).isLessThan(withoutIndex / 4);
    }

    private void dropOptionalIndex() {
        sql.execute(
                postgres
                        ? "DROP INDEX supervised_message_untried"
                        : "ALTER TABLE supervised_message DROP INDEX supervised_message_ready");
    }

    /** Leaves statistics in which no message has failed. */
    private void analyzeGoodDay(int rows) {
        if (rows > 0) {
            insert("mail:events", rows, 0);
            analyze();
            sql.execute("DELETE FROM supervised_message");
            if (postgres) {
                sql.execute("VACUUM supervised_message");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 500})
    void aNewEventCostsTheSameBesideDueRetries(int analyzedRows) {
        analyzeGoodDay(analyzedRows);
        insert("mail:events", 1, 0);

        staysCheap(
                "due retries",
                5_000,
                count -> insert("mail:events", count, 1),
                table -> assertThat(table.events().due("mail:events", Set.of(-1L), false, 4))
                        .hasSize(1));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 500})
    void aSweepCostsTheSameBesideWaitingMessages(int analyzedRows) {
        analyzeGoodDay(analyzedRows);
        insert("a:new", 1, 0);
        insert("a:retried", 1, NOW);
        IntConsumer waiting = count -> {
            insert("b:#", count / 2, LATER);
            insert("c:#", count / 2, MessageFailure.NEVER);
        };

        staysCheap(
                "waiting messages",
                2_000,
                waiting,
                table -> assertThat(table.readyHeads(NOW, "", 1_000, NONE_HALTED))
                        .startsWith(new Head("a:new", 0), new Head("a:retried", NOW)));
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 2_000})
    void messagesBehindWaitingOnesHideNoReceiver(int count) {
        insert("a:#", count, LATER);
        insert("a:#", count, 0);
        insert("b:1", 1, 0);

        costOf(
                "messages behind " + count + " waiting ones",
                table -> assertThat(table.readyHeads(NOW, "", 3_000, NONE_HALTED))
                        .endsWith(new Head("b:1", 0))
                        .hasSize(postgres || count < 1_000 ? 1 : count + 1));
    }

    @Test
    void theSearchForMarkersPassesNoDelayedMessageAfterABurstOfNames() {
        insert("a:#", 20_000, 0);
        insert("marker", 10_000, 0);
        sql.execute("UPDATE supervised_message SET due_at = " + LATER);
        sql.execute("UPDATE supervised_message SET supervisor_name = '~named rooms' WHERE receiver = 'marker'");
        analyze();
        sql.execute("DELETE FROM supervised_message WHERE receiver = 'marker'");

        assertThat(steadyCostOf(
                        "markers",
                        this::rowsSoFar,
                        table -> assertThat(table.settleNames(NOW)).isFalse()))
                .isLessThan(1_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {5_000, 50_000})
    @EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
    void aPurgeReadsOnlyWhatItsChildHasPublished(int others) {
        String insert =
                "INSERT INTO supervised_message (cluster_name, supervisor_name, receiver, due_at, due_since, content)"
                        + " SELECT 'shop', 'rooms', 'mail:events', 9, 9, ? FROM generate_series(1, ?)";
        Map.of("", others / 2, "cart:10", others / 2, "cart:1", 2)
                .forEach((publisher, count) -> sql.update(
                        insert,
                        new MessageContent(
                                        UUID.randomUUID(),
                                        "m",
                                        Map.of(MessageContent.PUBLISHER, publisher),
                                        new byte[99])
                                .toBytes(),
                        count));
        Consumer<MessageTable> search = table -> assertThat(table.search(
                        MessageContent.bytesOf("cart:1"), MessageContent.bytesOf(MessageContent.PUBLISHER), 0, 500))
                .hasSize(2);

        assertThat(costOf("a purge beside " + others, search)).isLessThan(60);
        analyze();
        assertThat(costOf("the same with statistics", search)).isLessThan(60);
        sql.execute("DROP INDEX supervised_message_origin");
        costOf("the same without the index", search);
    }

    @Test
    void oneMessageIsFoundByItsIdBesideRetriesThatHaveJustBecomeDue() {
        insert("mail:events", 20_000, 1);
        sql.execute("UPDATE supervised_message SET due_at = 1");
        analyze();
        sql.execute("UPDATE supervised_message SET due_at = 0");
        StoredMessage gone = new StoredMessage(-1, "other:1", 1, new byte[0], null);

        assertThat(costOf("one message", table -> assertThat(table.drop(gone)).isFalse()))
                .isLessThan(costOf("opening the store", table -> {}) + 20);
    }

    @Test
    void withoutTheOptionalIndexASweepReadsOnePage() {
        dropOptionalIndex();
        insert("a:#", 10_000, LATER);
        analyze();

        long page = costOf("one page", table -> table.heads("", 5));

        assertThat(costOf("a sweep", table -> table.readyHeads(NOW, "", 5, NONE_HALTED)))
                .isLessThan(page + 20);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 1_000})
    void aRetryFromBeforeTheClockWentBackHidesNoListener(int events) {
        insert("mail:events", 1, LATER);
        insert("mail:events", events, 0);

        try (MessageStore store = new MessageStore(database)) {
            assertThat(store.table.readyHeads(NOW, "", 9, NONE_HALTED)).containsExactly(new Head("mail:events", LATER));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "paused type, mail:#, true, ",
        "paused listener, mail:events, true, ",
        "unknown type, mail:#, true, failure = 'no node has it'",
        "quarantined entity, mail:1, false, 'retry_at = 1, failure = ''" + RetryRules.UNREACHED + "'' WHERE id = 1'",
        "quarantined listener, mail:events, false, 'retry_at = 1, failure = ''" + RetryRules.UNREACHED
                + "'' WHERE id = 1'",
    })
    void sweepsAndCountsDoNotReadWhatStandsStill(String what, String receiver, boolean halted, String change) {
        insert(receiver, 2_000, 0);
        if (change != null) {
            sql.execute("UPDATE supervised_message SET " + change);
        }
        insert("a:1", 1, 0);
        insert("mail-order:1", 1, 0);
        sql.execute((postgres ? "VACUUM ANALYZE" : "ANALYZE TABLE") + " supervised_message");
        Types types = halted ? new Types(Set.of("mail"), Set.of("a", "mail-order")) : NONE_HALTED;
        long[] now = {NOW};

        long rows = steadyCostOf("rows beside a " + what, this::rowsSoFar, table -> {
            now[0] += 10_000;
            assertThat(table.hasAny()).isTrue();
            table.pausedTypes();
            table.releaseDelayed(now[0]);
            assertThat(table.readyHeads(now[0], "", 1_000, types))
                    .contains(new Head("a:1", 0), new Head("mail-order:1", 0));
            assertThat(table.recentBacklog(now[0], types).get("mail").due()).isEqualTo(2_000);
        });

        assertThat(rows).isLessThan(150);
    }

    @Test
    @EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
    void aCollationThatMixesTypesHidesNoReceiver() {
        sql.execute("CREATE COLLATION mixing (provider = icu, locale = 'und-u-ka-shifted')");
        sql.execute("ALTER TABLE supervised_message ALTER COLUMN receiver TYPE VARCHAR(200) COLLATE mixing");
        List.of("mail:a#", "mail:z#", "mail-order:#", "mail-order:z", "text:#").forEach(name -> insert(name, 1, 0));

        try (MessageStore store = new MessageStore(database)) {
            assertThat(store.table.readyHeads(NOW, "", 9, new Types(Set.of("mail"), Set.of("mail-order", "text"))))
                    .extracting(Head::receiver)
                    .containsSubsequence("mail:a1-0", "mail-order:1-0", "mail-order:z", "text:1-0");
            assertThat(store.table.readyHeads(NOW, "", 9, new Types(Set.of("mail-order"), Set.of("mail", "text"))))
                    .extracting(Head::receiver)
                    .contains("mail:a1-0", "mail:z1-0", "text:1-0");
        }
    }

    @Test
    void aNewEventCostsTheSameBesideThoseThatASnapshotHolds() throws SQLException {
        try (Connection report = database.unpooled().getConnection();
                Statement statement = report.createStatement()) {
            report.setAutoCommit(false);
            report.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            statement.execute(SNAPSHOT);

            long few = pagesOfAnEventAfter(1);
            long many = pagesOfAnEventAfter(9);
            long fromStart = steadyCostOf("pages from the start", this::pagesSoFar, table -> table.next("mail:events"));
            steadyCostOf("pages of a sweep", this::pagesSoFar, table -> {
                table.hasAny();
                table.readyHeads(NOW, "", 1_000, NONE_HALTED);
            });
            steadyCostOf("pages of a count", this::pagesSoFar, table -> table.recentBacklog(NOW, NONE_HALTED));

            assertThat(many).isLessThan(2 * few).isLessThan(fromStart / 5);
        }
    }

    /** Deletes more events, and leaves a new one. */
    private long pagesOfAnEventAfter(int portions) {
        IntStream.range(0, portions).forEach(i -> insert("mail:events", Integer.getInteger("portion", 5_000), 0));
        sql.execute("DELETE FROM supervised_message");
        insert("mail:events", 1, 0);
        return steadyCostOf("pages of a new event", this::pagesSoFar, table -> {
            assertThat(table.events().due("mail:events", Set.of(), true, 9)).hasSize(1);
        });
    }

    @Test
    void aDeletionOfNearlyAllRowsWaitsForNoOtherRow() throws SQLException {
        insert("mail:events", 20, 0);
        analyze();
        try (MessageStore store = new MessageStore(database);
                Connection sender = database.unpooled().getConnection();
                Statement statement = sender.createStatement()) {
            sql.execute("UPDATE supervised_message SET cluster_name = 'other' WHERE id = 1");
            sender.setAutoCommit(false);
            statement.execute("UPDATE supervised_message SET attempts = 1 WHERE id = 1");

            store.table.clear();

            assertThat(store.table.heads("", 9)).isEmpty();
        }
    }

    @Test
    void aLockedRowDelaysNoOtherRelease() throws SQLException {
        insert("a:#", 3, 0);
        sql.execute("UPDATE supervised_message SET due_at = 5");
        try (MessageStore store = new MessageStore(database);
                Connection operator = database.unpooled().getConnection();
                Statement statement = operator.createStatement()) {
            operator.setAutoCommit(false);
            statement.execute("UPDATE supervised_message SET attempts = 1 WHERE id = 1");

            store.table.releaseDelayed(NOW);
            assertThat(store.table.heads("", 9)).hasSize(2);

            operator.rollback();
            store.table.releaseDelayed(NOW);
            assertThat(store.table.heads("", 9)).hasSize(3);
        }
    }

    /** At some sizes, the index of the keys is one level deeper than that of all due messages, which a planner then prefers. */
    @Test
    void aRoundOfKeysReadsNoBacklogWithoutStatistics() {
        KeyRows.Scope scope = new KeyRows.Scope("hook:events", List.of(), 1);
        for (int size = 10_000; size <= 30_000; size += 10_000) {
            sql.execute("INSERT INTO supervised_message"
                    + " (cluster_name, supervisor_name, receiver, due_at, due_since, content, event_key) VALUES "
                    + IntStream.range(0, 10_000)
                            .mapToObj(i -> "('shop', 'rooms', 'hook:events', 0, 1, '', " + (1 + i % 100) + ")")
                            .collect(Collectors.joining(", ")));

            long cost = costOf(
                    "eight keys among " + size,
                    table -> assertThat(
                                    table.events().keys().after(scope, 50, 8).rows())
                            .hasSize(8));
            long ofNewest = costOf(
                    "the newest keys among " + size,
                    table -> assertThat(table.events().keys().newest("hook:events", 200))
                            .hasSize(200));

            assertThat(cost).isLessThan(500);
            assertThat(ofNewest).isLessThan(1_000);
        }
    }
}
