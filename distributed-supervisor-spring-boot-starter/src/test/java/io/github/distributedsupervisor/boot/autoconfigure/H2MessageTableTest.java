package io.github.distributedsupervisor.boot.autoconfigure;

import static io.github.distributedsupervisor.internal.bridge.MessageTable.Types.NONE_HALTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.MessageTableContract;
import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.MessageTable.Head;
import io.github.distributedsupervisor.internal.bridge.MessageTable.NewMessage;
import io.github.distributedsupervisor.internal.bridge.MessageTable.Types;
import io.github.distributedsupervisor.internal.bridge.NameRules;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class H2MessageTableTest extends MessageTableContract {

    private TestDatabase database;
    private MessageStore store;

    TestDatabase newDatabase() {
        return TestDatabase.inMemory();
    }

    @BeforeAll
    void open() {
        database = newDatabase();
        store = new MessageStore(database);
    }

    @AfterEach
    void clear() {
        store.table.clear();
        database.sql().execute("DELETE FROM supervised_child");
    }

    @AfterAll
    void close() {
        store.close();
    }

    @Override
    protected MessageTable table() {
        return store.table;
    }

    @Override
    protected void save(StoredChild child) {
        database.sql()
                .update(
                        "INSERT INTO supervised_child (cluster_name, supervisor_name, child_name, child_type, phase,"
                                + " removed, incarnation, revision, updated_at, content)"
                                + " VALUES ('shop', 'rooms', ?, ?, ?, ?, ?, 1, CURRENT_TIMESTAMP, ?)",
                        child.name(),
                        child.type(),
                        child.phase(),
                        child.removed(),
                        child.incarnation(),
                        child.content());
    }

    /** A {@code #} in the receiver becomes the number of the row. */
    private static String insertion(String receiver, int count, long dueAt) {
        return "INSERT INTO supervised_message (cluster_name, supervisor_name, receiver, due_at, due_since, content) VALUES "
                + IntStream.range(0, count)
                        .mapToObj(i -> "('shop', 'rooms', '" + receiver.replace("#", "" + i) + "', " + dueAt + ", "
                                + Math.max(1, dueAt) + ", '')")
                        .collect(Collectors.joining(", "));
    }

    private void insert(String receiver, int count) {
        database.sql().execute(insertion(receiver, count, 0));
    }

    @Test
    void aHaltedTypeHidesNoOtherReceiver() {
        List<String> others = List.of("a-b:1", "a.b:1", "A:1", "a0:1", "ab:1", "b:1", "d:1");
        others.forEach(receiver -> insert(receiver, 1));
        List.of("a:#", "a:~~~~~~~~~#", "c:#").forEach(receiver -> insert(receiver, 30));
        Types types = new Types(
                Set.of("a", "c", "e"), others.stream().map(MessageTable::typeOf).collect(Collectors.toSet()));

        for (int limit : List.of(1, 2, 7, 1_000)) {
            List<String> found = new ArrayList<>();
            List<Head> page;
            do {
                page = table().readyHeads(9, found.isEmpty() ? "" : found.get(found.size() - 1), limit, types);
                page.forEach(head -> found.add(head.receiver()));
            } while (page.size() == limit);

            assertThat(found).containsAll(others).doesNotHaveDuplicates();
        }
        assertThat(table().readyHeads(9, "", 1_000, types))
                .filteredOn(head -> head.receiver().startsWith("c:"))
                .hasSizeLessThan(2);
    }

    private void assertCountsAt(long now, Types types) {
        assertThat(table().recentBacklog(now, types)).isEqualTo(table().backlog(now));
    }

    @Test
    void theCountsFollowAHaltedType() {
        Types halted = new Types(Set.of("a"), Set.of("b"));
        insert("a:#", 600);
        database.sql().execute(insertion("a:delayed", 2, 30_000));
        assertCountsAt(1_000, halted);
        assertCountsAt(2_000, halted);

        insert("b:1", 3);
        assertCountsAt(2_001, halted);
        table().deleteAll("b:1");
        assertCountsAt(10_000, halted);
        insert("a:new", 1);
        assertCountsAt(20_000, halted);
        table().releaseDelayed(30_000);
        assertCountsAt(30_000, halted);

        database.sql().execute("DELETE FROM supervised_message WHERE receiver = 'a:new'");
        assertThat(table().recentBacklog(40_000, halted).get("a").due())
                .as("while the count is reused")
                .isEqualTo(603);
        assertCountsAt(330_000, halted);
        database.sql().execute("DELETE FROM supervised_message WHERE receiver = 'a:delayed'");
        assertCountsAt(330_001, NONE_HALTED);
    }

    @Test
    void theCountsFollowAReceiverThatIsHeldBack() {
        insert("a:1", 600);
        StoredMessage first = table().first("a:1").orElseThrow();
        fail(first, 50);
        assertCountsAt(1_000, NONE_HALTED);
        assertCountsAt(1_001, NONE_HALTED);

        insert("a:2", 1);
        assertCountsAt(1_002, NONE_HALTED);
        fail(first, MessageFailure.NEVER);
        assertCountsAt(1_003, NONE_HALTED);
        table().events().delete(List.of(first));
        fail(table().first("a:1").orElseThrow(), MessageFailure.NEVER);
        assertCountsAt(1_004, NONE_HALTED);
    }

    private List<Long> keysOfNotes() {
        return table().events().keys().changesAfter("hook:events", 0, 999).stream()
                .filter(KeyRows.Change::isNote)
                .sorted(Comparator.comparingLong(KeyRows.Change::id))
                .map(KeyRows.Change::key)
                .toList();
    }

    @Test
    void besideManyFailedEventsEachChangeOfAKeyLeavesANote() {
        try (MessageStore own = new MessageStore(database)) { // the shared one may remember that there were few
            MessageTable table = own.table;
            for (long key = 1; key <= 2 * KeyRows.MANY_FAILED; key++) {
                table.insert(new NewMessage("hook:events", 7, false, new byte[1], key, key == 5 ? "e5" : null));
            }
            List<StoredMessage> events = table.events().due("hook:events", Set.of(), true, 99);
            events.forEach(event -> table.events()
                    .putOff(event, new MessageFailure(1, event.equals(events.get(0)) ? 50 : 99, "down"), 10));
            table.insert(new NewMessage("hook:events", 60, true, new byte[1], 77));
            table.insert(new NewMessage("a:1", 60, true, new byte[1]));
            assertThat(keysOfNotes()).isEmpty();

            table.releaseDelayed(50);
            table.repeat(List.of(events.get(1).id()));
            table.discard(List.of(events.get(2).id()));
            table.deleteByIds(List.of(events.get(3).id()));
            table.insert(NewMessage.marker("hook:events", "e5", NameRules.SPARES_NOTHING));
            table.settleNames(50);
            table.releaseDelayed(60);

            assertThat(keysOfNotes()).containsExactly(1L, 2L, 3L, 4L, 5L, 77L);
            assertThat(table.events()
                            .keys()
                            .changesAfter("hook:events", events.get(0).id(), 999))
                    .filteredOn(change -> !change.isNote())
                    .extracting(KeyRows.Change::key)
                    .containsExactlyInAnyOrder(2L, 77L);
            assertThat(table.heads("", 9)).extracting(Head::receiver).containsExactly("a:1", "hook:events");
        }
    }

    @Test
    void manyDelayedMessagesAreCountedRarelyAndDelayNoOtherCount() {
        long far = 100_000_000;
        database.sql().execute(insertion("a:#", 1_000, far));
        assertCountsAt(1_000, NONE_HALTED);
        assertCountsAt(1_001, NONE_HALTED);
        database.sql().execute("DELETE FROM supervised_message WHERE receiver = 'a:5'");
        insert("b:events", 3);
        List<StoredMessage> events = table().events().due("b:events", Set.of(), true, 9);
        table().events().putOff(events.get(0), new MessageFailure(1, MessageFailure.NEVER, "down"), 10);
        table().events().putOff(events.get(1), new MessageFailure(1, 300_000, "down"), 10);

        Map<String, MessageBacklog> recent = table().recentBacklog(20_000, NONE_HALTED);
        assertThat(recent.get("a")).isEqualTo(new MessageBacklog(0, 1_000, 0, 0, Duration.ZERO));
        assertThat(recent.get("b")).isEqualTo(table().backlog(20_000).get("b"));
        assertCountsAt(22_000, NONE_HALTED);
        database.sql().execute(insertion("a:last", 1, far + 1));
        assertCountsAt(25_000, NONE_HALTED);
        database.sql().execute("DELETE FROM supervised_message WHERE receiver LIKE 'a:%'");
        assertCountsAt(25_001, NONE_HALTED);
    }

    @Test
    void aLateCommitIsReadAfterOneSweepAndByAnEntityAtOnce() throws SQLException {
        try (Connection late = database.unpooled().getConnection();
                Statement statement = late.createStatement()) {
            late.setAutoCommit(false);
            statement.execute(insertion("late:events", 1, 0));
            statement.execute(insertion("late:1", 1, 0));
            insert("other:1", 1_100);
            statement.execute(insertion("late:events", 1, 0));
            insert("late:events", 1);
            insert("late:1", 1);
            assertThat(table().events().due("late:events", Set.of(), true, 9)).hasSize(1);
            assertThat(table().next("late:1").messages()).hasSize(1);

            late.commit();
        }

        assertThat(table().next("late:1").messages()).hasSize(2);
        assertThat(table().events().due("late:events", Set.of(), true, 9))
                .as("within the overlap")
                .hasSize(2);
        table().readyHeads(9, "", 9, NONE_HALTED);
        assertThat(table().events().due("late:events", Set.of(), true, 9)).hasSize(3);
    }

    @Test
    void aListenerCanReadAnEventAgainThatItHasLeftOut() {
        insert("again:events", 1);
        insert("other:1", 1_100);
        insert("again:events", 1);
        long first =
                table().events().due("again:events", Set.of(), true, 1).get(0).id();

        assertThat(table().events().due("again:events", Set.of(first), true, 9)).hasSize(1);
        assertThat(table().events().due("again:events", Set.of(), true, 9)).hasSize(2);
    }
}
