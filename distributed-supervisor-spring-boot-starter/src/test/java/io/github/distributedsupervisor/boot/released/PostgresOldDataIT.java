package io.github.distributedsupervisor.boot.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresOldDataIT extends OldDataTest {

    @Override
    ScratchDatabase newDatabase() {
        return ScratchDatabase.postgresql();
    }

    /** Only a few entries of an index are read, which takes the same time for any number of rows. */
    @Test
    void checkOfTheNameReadsNoLargeTable() {
        sql.execute(
                "INSERT INTO supervised_child SELECT 'shop-' || n % 2, 'default', n, 'cart', 'PASSIVE', FALSE, 1, 1,"
                        + " now(), '', 0 FROM generate_series(1, 100000) n");
        sql.execute(
                "INSERT INTO supervised_message (cluster_name, supervisor_name, receiver, due_at, due_since, content)"
                        + " SELECT 'shop-2', 'default', n, n % 2, 0, '' FROM generate_series(1, 100000) n");
        sql.execute("ANALYZE supervised_child, supervised_message");
        await().until(this::rowsRead, counts -> counts.inserted() == 200_000);
        long before = rowsRead().read();

        assertThatThrownBy(() -> refuseHidden("shop")).hasMessageEndingWith("'shop-0', 'shop-1', 'shop-2'.");
        closeConnections(); // a session reports its reads when it ends

        assertThat(await().until(this::rowsRead, counts -> counts.read() > before)
                                .read()
                        - before)
                .isLessThan(100);
    }

    private record Counts(long inserted, long read) {}

    private Counts rowsRead() {
        return sql.queryForObject(
                "SELECT SUM(n_tup_ins), SUM(seq_tup_read) + (SELECT SUM(idx_tup_read) FROM pg_stat_user_indexes"
                        + " WHERE schemaname = current_schema()) FROM pg_stat_user_tables WHERE schemaname = current_schema()",
                (row, number) -> new Counts(row.getLong(1), row.getLong(2)));
    }
}
