package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.internal.store.ClusterDatabase;
import io.github.distributedsupervisor.internal.store.FencedStore;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Needs a throw-away PostgreSQL in {@code -Dpostgresql.url}. {@code .ci/postgresql} starts one. */
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresClusterIT extends ClusterServerContract {

    @Override
    TestDatabase database() {
        return TestDatabase.postgresql();
    }

    @Test
    void findsNamesOfASupervisorThatTheStatisticsDoNotKnow() {
        database().sql().execute("CREATE DATABASE plans");
        TestDatabase own = new TestDatabase(database().url().replaceFirst("[^/]*$", "plans"), "postgres", "");
        StoreContexts.runner().withPropertyValues(own.mode(cluster)).run(context -> {
            FencedStore store = ((ClusterDatabase) StoreContexts.storeOf(context, cluster)).fencedFor(A);
            own.sql().execute("ALTER TABLE supervised_child SET (autovacuum_enabled = false)");
            insertRows(own, "another");
            own.sql().execute("ANALYZE supervised_child");
            insertRows(own, cluster);

            assertThat(store.load(List.of("1", "2", "3"))).hasSize(3);
        });

        // a session publishes its statistics when it ends
        String rowsRead =
                "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_user_tables WHERE relname = 'supervised_child'";
        assertThat(await().until(() -> own.sql().queryForObject(rowsRead, Long.class), rows -> rows >= 3))
                .isLessThan(100);
        database().sql().execute("DROP DATABASE plans WITH (FORCE)");
    }

    private static void insertRows(TestDatabase database, String cluster) {
        database.sql()
                .update(
                        "INSERT INTO supervised_child SELECT ?, 'rooms', n, 'cart', 'PASSIVE', false, 1, 1, now(), '' FROM generate_series(1, 20000) n",
                        cluster);
    }
}
