package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.GroupStore;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.SleepingChildren.Filter;
import io.github.distributedsupervisor.internal.records.rows.ClusterDatabase;
import io.github.distributedsupervisor.internal.records.rows.ReceiptTable;
import io.github.distributedsupervisor.internal.records.rows.RowTable;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Head;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Row;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Take;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Taken;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Version;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The statements by which rows own their children, which each database must pass. */
abstract class RowTableContract {

    private static final String NODE = ClusterDatabaseContract.A;
    private static final Group LIST = new Group(7, 0, Set.of(NODE), 0, 3_000, Group.FOREVER, true);
    private static final long ANY = RowTable.ANY_TERM;

    final String cluster = "it's-" + UUID.randomUUID();

    private GroupStore group;

    abstract TestDatabase database();

    private void withTable(Consumer<RowTable> test) {
        StoreContexts.runner().withPropertyValues(database().mode(cluster)).run(context -> {
            ClusterDatabase database = StoreContexts.storeOf(context);
            group = database.openGroup();

            group.insert(LIST);
            test.accept(database.rowsFor(NODE));
        });
    }

    private static Row running(String name, long incarnation, long revision) {
        return new Row(
                new StoredChild(
                        name, "room", "RUNNING", false, incarnation, revision, new byte[] {(byte) revision, -1, 0}),
                0);
    }

    private static Row asleep(String name, String type, long dueAt) {
        return new Row(new StoredChild(name, type, "PASSIVE", false, 1, 1, new byte[1]), dueAt);
    }

    private static Version version(long incarnation, long revision) {
        return new Version(incarnation, revision, false);
    }

    private static void create(RowTable table, Row... rows) {
        assertThat(table.take(
                        Stream.of(rows).map(row -> new Take(row, null, ANY)).toList()))
                .containsOnly(Taken.WRITTEN);
    }

    private static <T, R> List<R> run(boolean together, Function<List<T>, List<R>> statement, List<T> all) {
        return together
                ? statement.apply(all)
                : all.stream()
                        .map(each -> statement.apply(List.of(each)).get(0))
                        .toList();
    }

    private static Row withReceipts(String name, long revision, StoredReceipt... receipts) {
        return new Row(new StoredChild(name, "room", "RUNNING", false, 5, revision, new byte[1], List.of(receipts)), 0);
    }

    private static StoredReceipt receipt(int key, long expiresAt) {
        return new StoredReceipt(new UUID(-1, key), expiresAt, new byte[] {(byte) expiresAt, -1, 0});
    }

    private static StoredReceipt.Key key(String child, int key) {
        return new StoredReceipt.Key(child, new UUID(-1, key));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void receiptsAreWrittenOnlyWithTheirRowsAndNeverGoBack(boolean together) {
        withTable(table -> {
            create(table, withReceipts("a", 5, receipt(1, 20), receipt(2, 20)), running("b", 5, 5), running("c", 6, 5));

            assertThat(run(
                            together,
                            table::save,
                            List.of(
                                    withReceipts("c", 6, receipt(1, 40)),
                                    withReceipts("a", 6, receipt(1, 19), receipt(2, 21)),
                                    withReceipts("b", 6, receipt(1, 30)))))
                    .containsExactly(false, true, true);
            assertThat(table.take(List.of(new Take(withReceipts("b", 9, receipt(2, 30)), version(5, 5), ANY))))
                    .containsExactly(Taken.REFUSED);

            assertThat(run(
                            together,
                            table.receipts()::find,
                            List.of(key("c", 1), key("a", 1), key("a", 2), key("A", 1), key("b", 1), key("b", 2))))
                    .map(found -> found.orElse(null))
                    .usingRecursiveComparison()
                    .isEqualTo(Arrays.asList(null, receipt(1, 20), receipt(2, 21), null, receipt(1, 30), null));
        });
    }

    private static Row large(String name, String phase, long revision) {
        return new Row(new StoredChild(name, "room", phase, false, 5, revision, new byte[50_000]), 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void largeRowsFollowTheSameRulesAndTellTheirSizes(boolean together) {
        withTable(table -> {
            create(table, running("a", 5, 5), running("b", 5, 5), running("c", 5, 9));

            assertThat(run(
                            together,
                            table::take,
                            Stream.of("a", "b", "c")
                                    .map(name -> new Take(large(name, "RUNNING", 6), version(5, 5), ANY))
                                    .toList()))
                    .containsExactly(Taken.WRITTEN, Taken.WRITTEN, Taken.REFUSED);
            assertThat(run(together, table::save, List.of(large("a", "PASSIVE", 7), large("c", "PASSIVE", 7))))
                    .containsExactly(true, false);

            assertThat(run(
                            together,
                            names -> {
                                Map<String, RowTable.Preview> found = table.preview(names, 3);
                                return names.stream().map(found::get).toList();
                            },
                            List.of("a", "b", "c", "d")))
                    .usingRecursiveComparison()
                    .isEqualTo(Arrays.asList(
                            new RowTable.Preview(null, 50_000, true),
                            new RowTable.Preview(null, 50_000, false),
                            new RowTable.Preview(new byte[] {9, -1, 0}, 3, false),
                            null));
        });
    }

    @Test
    void receiptsAreDeletedInBoundedSteps() {
        withTable(table -> {
            StoredReceipt[] many = IntStream.rangeClosed(1, 250)
                    .mapToObj(key -> receipt(key, key))
                    .toArray(StoredReceipt[]::new);
            create(table, withReceipts("a", 5, many), withReceipts("b", 5, receipt(1, 999)));
            ReceiptTable receipts = table.receipts();

            List<UUID> first = receipts.keysOf("a", null, 200);
            assertThat(first).hasSize(200);
            assertThat(Stream.concat(first.stream(), receipts.keysOf("a", first.get(199), 200).stream()))
                    .containsExactlyInAnyOrderElementsOf(
                            Stream.of(many).map(StoredReceipt::key).toList());
            assertThat(Stream.generate(() -> receipts.deleteExpired(100, 60)).limit(3))
                    .containsExactly(60, 40, 0);
            assertThat(Stream.generate(() -> receipts.deleteOf("a", 100)).limit(3))
                    .containsExactly(100, 50, 0);
            assertThat(receipts.find(List.of(key("b", 1))).get(0)).isPresent();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void saveReplacesOnlyACoveredRowAndIgnoresTheList(boolean together) {
        withTable(table -> {
            create(table, running("a", 5, 5), running("b", 5, 5), running("c", 5, 5), running("d", 5, 5));
            group.replace(LIST, ClusterDatabaseContract.row(8));
            assertThat(group.read().marked()).isTrue();

            assertThat(run(
                            together,
                            table::save,
                            List.of(
                                    running("d", 5, 6),
                                    running("c", 6, 4),
                                    running("b", 4, 6),
                                    running("a", 5, 5),
                                    running("A", 9, 9))))
                    .containsExactly(true, false, false, true, false);
            assertThat(run(together, table::save, List.of(running("b", 6, 7), running("a", 5, 8))))
                    .containsOnly(true);

            assertThat(table.versions(List.of("a", "b", "c", "d", "A")))
                    .isEqualTo(Map.of("a", version(5, 8), "b", version(6, 7), "c", version(5, 5), "d", version(5, 6)));
            assertThat(table.load(List.of("b")).get("b")).containsExactly(7, -1, 0);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void saveOfATransactionalChildReplacesOnlyTheRevisionBefore(boolean together) {
        withTable(table -> {
            create(table, running("a", 5, 5), running("b", 5, 5), running("c", 5, 5));

            assertThat(run(
                            together,
                            table::save,
                            List.of(transactional("a", 5), transactional("b", 6), transactional("c", 7))))
                    .containsExactly(true, true, false);
        });
    }

    private static Row transactional(String name, long revision) {
        return new Row(new StoredChild(name, "room", "RUNNING", false, 5, revision, new byte[] {9}), 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void takeNeedsTheRowAsItWasReadAndItsTerm(boolean together) {
        withTable(table -> {
            create(
                    table,
                    running("a", 5, 5),
                    running("b", 5, 5),
                    running("c", 5, 5),
                    running("d", 5, 5),
                    running("e", 5, 5));

            List<Take> takes = List.of(
                    new Take(running("new", 6, 9), null, ANY),
                    new Take(running("a", 6, 9), version(5, 5), 7),
                    new Take(running("b", 6, 9), version(5, 4), ANY),
                    new Take(running("c", 6, 9), version(4, 5), ANY),
                    new Take(running("d", 6, 9), version(5, 5), 6),
                    new Take(running("e", 6, 9), null, ANY),
                    new Take(running("gone", 6, 9), version(5, 5), ANY));

            assertThat(run(together, table::take, takes))
                    .containsExactly(
                            Taken.WRITTEN,
                            Taken.WRITTEN,
                            Taken.REFUSED,
                            Taken.REFUSED,
                            Taken.REFUSED,
                            Taken.REFUSED,
                            Taken.REFUSED);
            assertThat(table.versions(takes.stream()
                                    .map(take -> take.row().child().name())
                                    .toList())
                            .values())
                    .hasSize(6)
                    .filteredOn(version(6, 9)::equals)
                    .hasSize(2);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unlistedTakeNeedsOnlyTheMarkAndTheRowAsItWasRead(boolean together) {
        withTable(table -> {
            create(table, running("a", 5, 5), running("b", 5, 5), running("c", 5, 5));
            List<Take> takes = List.of(
                    new Take(running("a", 6, 9), version(5, 5), RowTable.UNLISTED),
                    new Take(running("new", 6, 9), null, RowTable.UNLISTED),
                    new Take(running("b", 6, 9), version(5, 4), RowTable.UNLISTED),
                    new Take(running("c", 6, 9), version(5, 5), ANY));

            group.replace(LIST, new Group(8, 0, Set.of(NODE), 0, 3_000, Group.FOREVER, false));
            assertThat(run(together, table::take, takes)).containsOnly(Taken.REFUSED);

            group.replace(group.read(), ClusterDatabaseContract.row(9));
            assertThat(run(together, table::take, takes))
                    .containsExactly(Taken.WRITTEN, Taken.WRITTEN, Taken.REFUSED, Taken.REFUSED);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void takeNeedsAMarkedListThatNamesItsNode(boolean together) {
        withTable(table -> {
            create(table, running("a", 5, 5));
            assertThat(table.continues(LIST)).isTrue();
            for (Group list : List.of(
                    new Group(8, 0, Set.of(NODE), 0, 3_000, Group.FOREVER, false),
                    ClusterDatabaseContract.row(9, ClusterDatabaseContract.B))) {
                group.replace(group.read(), list);

                assertThat(run(
                                together,
                                table::take,
                                List.of(
                                        new Take(running("a", 6, 9), version(5, 5), ANY),
                                        new Take(running("b", 6, 9), null, ANY))))
                        .containsOnly(Taken.REFUSED);
                assertThat(table.continues(LIST)).isFalse();
            }
        });
    }

    @Test
    void ofASaveAndATakeThatRaceOneFails() {
        withTable(table -> {
            for (int round = 0; round < 40; round++) {
                List<String> names = round % 2 == 0 ? List.of("a" + round) : List.of("a" + round, "b" + round);
                names.forEach(name -> create(table, running(name, 1, 1)));

                CompletableFuture<List<Boolean>> saved = CompletableFuture.supplyAsync(() -> table.save(
                        names.stream().map(name -> running(name, 1, 2)).toList()));
                List<Taken> taken = table.take(names.stream()
                        .map(name -> new Take(running(name, 2, 100), version(1, 1), 7))
                        .toList());

                assertThat(saved.join())
                        .isEqualTo(taken.stream()
                                .map(take -> take != Taken.WRITTEN)
                                .toList());
            }
        });
    }

    @Test
    void dueRowsComeOldestFirstAndChangeOnlyInTheirVersions() {
        withTable(table -> {
            create(
                    table,
                    asleep("a", "cart", 30),
                    asleep("b", "cart", 20),
                    asleep("c", "cart", 20),
                    asleep("d", "cart", Long.MAX_VALUE),
                    running("e", 1, 1));
            Head start = new Head("", 0, 0, 0);

            assertThat(table.heads(Phase.PASSIVE, start, 30, 1)).containsExactly(new Head("b", 1, 1, 20));
            assertThat(table.heads(Phase.PASSIVE, new Head("b", 1, 1, 20), 30, 9))
                    .extracting(Head::name)
                    .containsExactly("c", "a");

            table.setDue(List.of(new Head("a", 1, 1, Long.MAX_VALUE - 1), new Head("b", 1, 2, 5)));
            table.delete(List.of(new Head("c", 1, 1, 0), new Head("d", 2, 1, 0)));

            assertThat(table.heads(Phase.PASSIVE, start, Long.MAX_VALUE, 9))
                    .extracting(Head::dueAt)
                    .containsExactly(20L, Long.MAX_VALUE - 1, Long.MAX_VALUE);
        });
    }

    @Test
    void sleepingChildrenAreListedInTheOrderOfTheirCharacters() {
        withTable(table -> {
            create(
                    table,
                    asleep("a_1", "cart", 1),
                    asleep("a-2", "cart", 1),
                    asleep("ab", "room", 1),
                    asleep("B", "cart", 1),
                    running("a", 1, 1));

            assertThat(table.sleeping(Filter.ALL, "", 9)).containsExactly("B", "a-2", "a_1", "ab");
            assertThat(table.sleeping(Filter.ALL, "B", 2)).containsExactly("a-2", "a_1");
            assertThat(table.sleeping(new Filter("a_", "", null), "", 9)).containsExactly("a_1");
            assertThat(table.sleeping(new Filter("", "b", null), "", 9)).containsExactly("B", "ab");
            assertThat(table.sleeping(new Filter("a", "", "room"), "", 9)).containsExactly("ab");
            for (String text : List.of("%", "'", "\0", "a ", "\\", "#")) {
                assertThat(table.sleeping(new Filter(text, "", null), "", 9)).isEmpty();
                assertThat(table.sleeping(new Filter("", text, text), "", 9)).isEmpty();
            }
            assertThat(table.count(Filter.ALL, "", 2)).isEqualTo(new RowTable.Count(Map.of("cart", 2L), "a-2"));
            assertThat(table.count(Filter.ALL, "a-2", 9))
                    .isEqualTo(new RowTable.Count(Map.of("cart", 1L, "room", 1L), "ab"));
        });
    }

    @Test
    void marksTellWhySleepingChildrenDoNotWake() {
        withTable(table -> {
            create(
                    table,
                    asleep("a", "cart", RowTable.WAITING),
                    asleep("b", "cart", RowTable.UNREADABLE),
                    asleep("c", "cart", RowTable.FIRST_DUE),
                    asleep("d", "cart", 0),
                    running("e", 1, 1));

            assertThat(table.sleeping(new Filter("", "", null, ChildStatus.WAITING), "", 9))
                    .containsExactly("a");
            assertThat(table.sleeping(new Filter("b", "b", "cart", ChildStatus.UNREADABLE), "", 9))
                    .containsExactly("b");
            assertThat(table.sleeping(new Filter("", "", null, ChildStatus.PASSIVE), "", 9))
                    .containsExactly("c", "d");
            assertThat(table.count(new Filter("", "", null, ChildStatus.WAITING), "", 9)
                            .total())
                    .isOne();
            assertThat(table.count(Filter.ALL, "", 9).total()).isEqualTo(4);
            assertThat(table.sleepingHeads(List.of("b", "e", "none")))
                    .containsExactly(new Head("b", 1, 1, RowTable.UNREADABLE));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void takeSkipsALockedRow(boolean together) {
        withTable(table -> {
            assumeTrue(table.takesTogether() || database().url().matches("jdbc:(mysql|mariadb):.*"));
            create(table, running("a", 5, 5), running("b", 5, 5), running("c", 5, 5));
            List<Take> takes = List.of(
                    new Take(running("a", 6, 9), version(5, 5), ANY),
                    new Take(running("b", 6, 9), version(5, 5), ANY),
                    new Take(running("c", 6, 9), version(5, 4), ANY));
            JdbcTemplate sql = database().sql();

            new TransactionTemplate(new JdbcTransactionManager(sql.getDataSource())).executeWithoutResult(locking -> {
                for (String name : List.of("a", "c")) {
                    assertThat(sql.queryForList(
                                    "SELECT 1 FROM supervised_child WHERE cluster_name = ? AND supervisor_name = 'rooms' AND child_name = ? FOR UPDATE",
                                    cluster,
                                    name))
                            .hasSize(1);
                }
                assertThat(run(together, table::take, takes))
                        .containsExactly(Taken.LOCKED, Taken.WRITTEN, Taken.REFUSED);
            });
            assertThat(run(together, table::take, takes)).containsExactly(Taken.WRITTEN, Taken.REFUSED, Taken.REFUSED);
        });
    }
}
