package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.rows.ClusterDatabase;
import io.github.distributedsupervisor.internal.records.rows.RowTable;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Needs a throw-away PostgreSQL in {@code -Dpostgresql.url}. {@code .ci/postgresql} starts one. */
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresClusterIT extends ClusterServerContract {

    /** Enough for the driver to prepare each statement, and for the server to keep its plan. */
    private static final long ROUNDS = 15;

    private static final List<String> NAMES =
            IntStream.rangeClosed(1, 20).mapToObj(Integer::toString).toList();

    @Override
    TestDatabase database() {
        return TestDatabase.postgresql();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void findsNamesOfASupervisorThatTheStatisticsDoNotKnow(boolean knowAnother) {
        String name = "plans_" + System.nanoTime();
        database().sql().execute("CREATE DATABASE " + name);
        TestDatabase own = new TestDatabase(database().url().replaceFirst("[^/]*$", name), "postgres", "");
        StoreContexts.runner().withPropertyValues(own.mode(cluster)).run(context -> {
            own.sql().execute("ALTER TABLE supervised_child SET (autovacuum_enabled = false)");
            if (knowAnother) {
                insertRows(own, "another");
                own.sql().execute("ANALYZE supervised_child");
            }
            insertRows(own, cluster);
            readTakeAndSave(StoreContexts.storeOf(context));
        });

        // a session publishes its statistics when it ends
        await().until(() -> statistic(own, "n_tup_upd") == 2 * ROUNDS * NAMES.size());
        assertThat(statistic(own, "seq_tup_read + idx_tup_fetch"))
                .as("a load, a head, a lock, a take and a save for each name, and the planner's look at the index")
                .isLessThan(5 * ROUNDS * NAMES.size() + 100);
    }

    private static void readTakeAndSave(ClusterDatabase database) {
        database.openGroup().insert(new Group(7, 0, Set.of(A), 0, 3_000, Group.FOREVER, true));
        RowTable table = database.rowsFor(A);
        List<RowTable.Row> rows = NAMES.stream()
                .map(name -> new RowTable.Row(new StoredChild(name, "cart", "RUNNING", false, 1, 1, new byte[1]), 0))
                .toList();
        List<RowTable.Take> takes = rows.stream()
                .map(row -> new RowTable.Take(row, new RowTable.Version(1, 1, false), RowTable.ANY_TERM))
                .toList();
        for (int round = 0; round < ROUNDS; round++) {
            assertThat(table.load(NAMES)).hasSameSizeAs(NAMES);
            assertThat(table.sleepingHeads(NAMES)).hasSize(round == 0 ? NAMES.size() : 0);
            assertThat(table.take(takes)).containsOnly(RowTable.Taken.WRITTEN);
            assertThat(table.save(rows)).containsOnly(true);
        }
    }

    private static long statistic(TestDatabase database, String expression) {
        return database.sql()
                .queryForObject(
                        "SELECT " + expression + " FROM pg_stat_user_tables WHERE relname = 'supervised_child'",
                        Long.class);
    }

    private static void insertRows(TestDatabase database, String cluster) {
        database.sql()
                .update(
                        "INSERT INTO supervised_child SELECT ?, 'rooms', n, 'cart', 'PASSIVE', false, 1, 1, now(), '' FROM generate_series(1, 20000) n",
                        cluster);
    }
}
