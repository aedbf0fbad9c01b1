package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** What the statements about messages read, lock and count in InnoDB. Needs {@code .ci/mariadb}. */
@EnabledIfSystemProperty(named = "mariadb.url", matches = ".+")
class MariaDbMessageTableIT {

    private final String cluster = UUID.randomUUID().toString();
    private final TestDatabase database = TestDatabase.mariadb();

    private void withTable(ThrowingConsumer<MessageTable> test) {
        StoreContexts.runner()
                .withPropertyValues(database.mode(cluster))
                .withPropertyValues("spring.datasource.url=" + database.url() + "?useAffectedRows=true")
                .run(context -> {
                    MessageTable table = StoreContexts.storeOf(context).messages();
                    test.accept(table);
                    table.clear();
                    assertThat(table.hasAny()).isFalse();
                });
    }

    private String insert(String receiver, int count, long dueAt) {
        return "INSERT INTO supervised_message (cluster_name, supervisor_name, receiver, due_at, due_since, content) VALUES "
                + String.join(
                        ", ",
                        Collections.nCopies(
                                count, "('" + cluster + "', 'rooms', '" + receiver + "', " + dueAt + ", 1, '')"));
    }

    private long rowsRead() {
        return database.sql().query("SHOW GLOBAL STATUS LIKE 'Handler_read%'", (row, number) -> row.getLong(2)).stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    @Test
    void aSweepAndABatchDoNotReadTheBacklog() {
        withTable(table -> {
            database.sql()
                    .batchUpdate(
                            insert("a:1", 10_000, 0),
                            insert("a:2", 1, 0),
                            insert("a:3", 10_000, 0),
                            insert("a:4", 1, 0));
            long before = rowsRead();

            assertThat(table.heads("", 100))
                    .extracting(MessageTable.Head::receiver)
                    .containsExactly("a:1", "a:2", "a:3", "a:4");
            assertThat(table.heads("a:1", 2))
                    .extracting(MessageTable.Head::receiver)
                    .containsExactly("a:2", "a:3");
            assertThat(table.next("a:3").more()).isTrue();
            assertThat(table.releaseDelayed(9)).isFalse();

            assertThat(rowsRead() - before).isLessThan(2_000);
        });
    }

    @Test
    void onlyMessagesThatWillBeRetriedHaveANextAttempt() {
        withTable(table -> {
            database.sql().execute(insert("a:1", 5, 0));
            List<StoredMessage> rows = table.next("a:1").messages();
            List<Long> times = List.of(0L, 77L, MessageFailure.NEVER, MessageFailure.REFUSED);
            for (int i = 0; i < times.size(); i++) {
                table.events().putOff(rows.get(i), new MessageFailure(1, times.get(i), "down"), 9);
            }
            List<Long> ids = rows.stream().map(StoredMessage::id).toList();

            assertThat(table.retrying()).isEqualTo(Map.of("a", 2L));
            assertThat(table.nextAttempts(ids)).isEqualTo(Map.of(ids.get(0), 1L, ids.get(1), 77L));
        });
    }

    @Test
    void noChangeWaitsForAnOpenSender() {
        withTable(table -> {
            database.sql().execute(insert("a:1", 1_500, 5));
            try (Connection sender = database.unpooled().getConnection();
                    Statement statement = sender.createStatement()) {
                sender.setAutoCommit(false);
                statement.execute(insert("a:1", 1, 5));
                statement.execute(insert("b:1", 1, 0));

                assertThat(table.releaseDelayed(9)).isTrue();
                assertThat(table.releaseDelayed(9)).isFalse();
                assertThat(table.explain("a", "cause")).isTrue();
                assertThat(table.repeat(table.failedIds("a", true, 0, 2_000))).isEqualTo(1_000);
                table.events().delete(table.events().due("a:1", Set.of(), true, 1_499));
                assertThat(table.events().rename("a:1", "b:1")).isTrue();
                assertThat(table.next("b:1").messages()).hasSize(1);
                assertThat(table.deleteAll("b:1")).isTrue();
            }
        });
    }

    @Test
    void aFailureCountsAsNotedWhenItIsWrittenTwice() {
        withTable(table -> {
            database.sql().execute(insert("a:1", 1, 0));
            StoredMessage message = table.next("a:1").messages().get(0);
            MessageFailure failure = new MessageFailure(1, 5, "cause");

            assertThat(table.fail(message, failure, MessageTable.ANY_INCARNATION))
                    .isTrue();
            assertThat(table.fail(message, failure, MessageTable.ANY_INCARNATION))
                    .isTrue();
            assertThat(table.fail(message, failure, 7))
                    .as("for an instance without a row")
                    .isFalse();
        });
    }
}
