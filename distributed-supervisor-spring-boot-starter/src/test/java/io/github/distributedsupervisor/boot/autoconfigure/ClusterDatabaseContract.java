package io.github.distributedsupervisor.boot.autoconfigure;

import static io.github.distributedsupervisor.boot.autoconfigure.StoreContexts.ann;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.github.distributedsupervisor.boot.internal.jdbc.StoreDatabase;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Pools;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.members.ListenerClasses;
import io.github.distributedsupervisor.boot.internal.jdbc.members.MemberTable;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.setup.ProcessRole;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.GroupStore;
import io.github.distributedsupervisor.internal.records.LeaseRow;
import io.github.distributedsupervisor.internal.records.LeaseStore;
import io.github.distributedsupervisor.internal.records.rows.ClusterDatabase;
import io.github.distributedsupervisor.internal.records.rows.RowTable;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Taken;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Version;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.jdbc.autoconfigure.DataSourceProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/** The statements of the database mode, which each database must pass. */
@ExtendWith(OutputCaptureExtension.class)
abstract class ClusterDatabaseContract extends RowTableContract implements LeaseStoreContract {

    static final String A = "3f9c0a1b2c3d4e5f@10.0.0.5:5701";
    static final String B = "77aa0a1b2c3d4e5f@[fe80::1%eth0]:5701";

    ApplicationContextRunner runner() {
        return StoreContexts.runner().withPropertyValues(database().mode(cluster));
    }

    ClusterDatabase databaseOf(ApplicationContext context) {
        return StoreContexts.storeOf(context);
    }

    GroupStore groupOf(ApplicationContext context) {
        return databaseOf(context).openGroup();
    }

    /** Under the longest name that a cluster can have. */
    @Override
    public void withStores(Consumer<Function<String, Stores>> test) {
        StoreContexts.runner()
                .withPropertyValues(database().mode(cluster + "x".repeat(200 - cluster.length())))
                .run(context -> test.accept(supervisor -> {
                    ClusterDatabase database =
                            context.getBean(ChildStores.class).storeOf(supervisor);
                    return new Stores(database.openLeases(), database.openGroup());
                }));
    }

    @Test
    void leaseIsNoRowOfItsClusterAndOutlastsTheStatementThatEmptiesAllLists() {
        runner().run(context -> {
            LeaseStore leases = databaseOf(context).openLeases();
            leases.begin(LeaseStoreContract.lease(ONE, 1));
            JdbcTemplate sql = database().sql();
            assertThat(sql.queryForList(
                            "SELECT nodes FROM supervisor_group WHERE cluster_name = ? AND lease_millis = 1500",
                            cluster))
                    .isEmpty();

            sql.update(
                    "UPDATE supervisor_group SET nodes = '~rows ', wait_millis = 0, term = term + 1 WHERE cluster_name LIKE ?",
                    "%" + cluster);

            assertThat(leases.begin(LeaseStoreContract.lease(TWO, 1)).leases())
                    .extracting(LeaseRow::id)
                    .containsExactlyInAnyOrder(ONE, TWO);
            assertThat(leases.renew(LeaseStoreContract.lease(ONE, 2)).leases())
                    .contains(LeaseStoreContract.lease(ONE, 2));
        });
    }

    static Group row(long term, String... nodes) {
        return new Group(term, 0, Set.of(nodes), 4_000, 3_000, Group.FOREVER, true);
    }

    @Test
    void listChangesOnlyByCompareAndSet() {
        runner().run(context -> {
            GroupStore group = groupOf(context);
            assertThat(group.read()).isEqualTo(Group.NONE);
            assertThat(group.beat(row(1, A))).isFalse();
            assertThat(group.insert(row(1, A))).isTrue();
            assertThat(group.insert(row(2, B))).isFalse();
            assertThat(group.read()).isEqualTo(row(1, A));

            assertThat(group.beat(row(2, A))).isFalse();
            assertThat(group.beat(row(1, B))).isFalse();
            assertThat(group.beat(row(1, A).withBeat(1)))
                    .as("after the database went back")
                    .isFalse();
            assertThat(group.beat(row(1, A))).isTrue();
            assertThat(group.read().beat()).isOne();

            assertThat(group.replaceIfStill(row(1, A), row(2, B))).isFalse();
            assertThat(group.replace(row(0, A), row(2, B))).isFalse();
            assertThat(group.replace(row(1, A, B), row(2, B))).isFalse();
            assertThat(group.replace(row(1, A), row(2))).isTrue();
            assertThat(group.replaceIfStill(row(2), row(3, A, B))).isTrue();
            assertThat(group.read()).isEqualTo(row(3, A, B));
        });
    }

    @Test
    void oneOfRacingChangesWins() {
        runner().run(context -> {
            List<GroupStore> groups =
                    IntStream.range(0, 6).mapToObj(i -> groupOf(context)).toList();
            assertThat(race(6, i -> groups.get(i).insert(row(1, "n" + i)))).isOne();
            Group first = groups.get(0).read();
            assertThat(race(6, i -> groups.get(i).beat(first))).isEqualTo(6);
            assertThat(race(6, i -> groups.get(i).replace(first, row(2, "m" + i))))
                    .isOne();
        });
    }

    private static Taken create(RowTable table, StoredChild child) {
        return table.take(List.of(new RowTable.Take(new RowTable.Row(child, 0), null, RowTable.ANY_TERM)))
                .get(0);
    }

    @Test
    void onlyListedNodeCreatesTheFirstChild() {
        runner().run(context -> {
            GroupStore group = groupOf(context);
            RowTable table = databaseOf(context).rowsFor(A);
            assertThat(create(table, ann(1))).isEqualTo(Taken.REFUSED);
            assertThat(group.hasChildren()).isFalse();

            group.insert(row(1, A, B));

            assertThat(create(table, ann(1))).isEqualTo(Taken.WRITTEN);
            assertThat(group.hasChildren()).isTrue();
            assertThat(database().sql().queryForList("SELECT cluster_name FROM supervised_child", String.class))
                    .contains(cluster);
        });
    }

    @Test
    void idMustMatchAsAWholeAmongHundreds() {
        runner().run(context -> {
            Set<String> nodes =
                    IntStream.range(0, 3_000).mapToObj(i -> A + "0" + i).collect(Collectors.toSet());
            nodes.add(B);
            GroupStore group = groupOf(context);
            group.insert(new Group(1, 0, nodes, 0, 0, 0, true));
            assertThat(group.beat(group.read())).isTrue();

            for (String other : List.of(A, "%", B.substring(1), B.replace("eth0", ""), B.replace("aa", "AA"))) {
                assertThat(create(databaseOf(context).rowsFor(other), ann(1)))
                        .as(other)
                        .isEqualTo(Taken.REFUSED);
            }
            assertThat(create(databaseOf(context).rowsFor(B), ann(1))).isEqualTo(Taken.WRITTEN);
        });
    }

    @Test
    void concurrentSavesKeepTheNewestAlsoWithoutAutoCommit() {
        runner().withPropertyValues("spring.datasource.hikari.auto-commit=false")
                .withUserConfiguration(StoreWithoutAutoCommit.class)
                .run(context -> {
                    GroupStore group = groupOf(context);
                    group.insert(row(1, A));
                    RowTable table = databaseOf(context).rowsFor(A);
                    for (int round = 0; round < 20; round++) {
                        String name = "child-" + round;
                        create(table, new StoredChild(name, "room", "RUNNING", false, 1, 0, new byte[1]));
                        race(5, i -> {
                            if (i == 0) {
                                return group.beat(row(1, A));
                            }
                            StoredChild child = new StoredChild(name, "room", "RUNNING", false, 1, i, new byte[1]);
                            table.save(List.of(new RowTable.Row(child, 0)));
                            return true;
                        });
                    }
                    assertThat(table.versions(databaseOf(context).names()).values())
                            .hasSize(20)
                            .containsOnly(new Version(1, 4, false));
                });
    }

    static class StoreWithoutAutoCommit {
        @Bean(name = Pools.STORE_BEAN, defaultCandidate = false)
        DataSource store(DataSourceProperties properties) {
            HikariDataSource pool = properties
                    .initializeDataSourceBuilder()
                    .type(HikariDataSource.class)
                    .build();
            pool.setAutoCommit(false);
            return pool;
        }
    }

    @Test
    void beatNeedsNoConnectionOfTheApplication(CapturedOutput output) {
        runner().withPropertyValues("spring.datasource.hikari.maximum-pool-size=1")
                .run(context -> {
                    GroupStore group = groupOf(context);
                    try (Connection only = context.getBean(DataSource.class).getConnection()) {
                        assertThat(only.isValid(1)).isTrue();
                        assertThat(group.insert(row(1, A)) && group.beat(row(1, A)))
                                .isTrue();
                    }
                    assertThat(output).doesNotContain("shares the connections");
                });
    }

    @Test
    void databaseGivesUpStatementsThatWaitForALock() {
        runner().run(context -> {
            GroupStore group = groupOf(context);
            group.insert(row(1, A));
            try (Connection operator = database().unpooled().getConnection();
                    Statement statement = operator.createStatement()) {
                operator.setAutoCommit(false);
                statement.executeUpdate("UPDATE supervisor_group SET beat = beat");
                assertThatThrownBy(() -> group.beat(row(1, A))).isInstanceOf(RuntimeException.class);
                assertThatThrownBy(() -> group.replace(row(1, A), row(2, B))).isInstanceOf(RuntimeException.class);
                operator.rollback();
            }
            assertThat(group.beat(row(1, A))).isTrue();
            assertThat(group.read().beat()).as("no abandoned statement ran").isOne();
        });
    }

    @Test
    void membersSeeAddressesOfTheirNameYoungestFirst() {
        runner().run(context -> {
            Tables tables = new Tables("supervised_child");
            Statements statements = context.getBean(StoreDatabase.class).statements();
            MemberTable me = new MemberTable(statements, tables, cluster, "new", ProcessRole.NODE, null, null);
            MemberTable older = new MemberTable(statements, tables, cluster, "new", ProcessRole.NODE, null, null);
            MemberTable younger = new MemberTable(statements, tables, cluster, "new", ProcessRole.NODE, null, null);
            older.announce("older:1");
            younger.announce("younger:1");
            new MemberTable(statements, tables, cluster, "old", ProcessRole.NODE, null, null).announce("other:1");
            assertThat(me.others()).as("without its own row").isEmpty();
            assertThat(me.renewAndRead()).as("without its own row").isEmpty();
            assertThat(me.announce("me:1")).isFalse();
            age("older:1", "'50' SECOND");
            assertThat(me.others()).extracting(MemberTable.Row::address).containsExactly("younger:1", "older:1");
            assertThat(me.others().get(1).age().toSeconds()).isBetween(50L, 100L);

            assertThat(older.renewAndRead().orElseGet(() -> older.announce("older:1") ? older.others() : List.of()))
                    .extracting(MemberTable.Row::address)
                    .containsExactly("me:1", "younger:1");
            younger.withdraw();
            assertThat(me.others()).singleElement().matches(row -> row.age().toSeconds() < 50);

            age("other:1", "'25' HOUR");
            younger.announce("me:1");
            me.removeOutdated("me:1");
            assertThat(database()
                            .sql()
                            .queryForList(
                                    "SELECT address FROM supervisor_member WHERE cluster_name = ?",
                                    String.class,
                                    cluster))
                    .containsExactlyInAnyOrder("me:1", "older:1");
        });
    }

    @Test
    void classesOfListenersCountForThirtyDays() {
        runner().run(context -> {
            Tables tables = new Tables("supervised_child");
            Statements statements = context.getBean(StoreDatabase.class).statements();
            ListenerClasses classes = new ListenerClasses(statements, tables, new Owner(cluster, cluster));

            classes.renew(List.of("shop.Letters", "shop.Mails", "shop.Faxes"));
            age("shop.Letters", "'29' DAY");
            age("shop.Mails", "'29' DAY");
            age("shop.Faxes", "'31' DAY");
            assertThat(classes.read()).containsExactlyInAnyOrder("shop.Letters", "shop.Mails");
            assertThat(new ListenerClasses(statements, tables, new Owner("other", cluster)).read())
                    .isEmpty();

            classes.renew(List.of("shop.Mails"));
            assertThat(classes.read()).containsExactly("shop.Mails", "shop.Letters");
            assertThat(database()
                            .sql()
                            .queryForList(
                                    "SELECT address FROM supervisor_member WHERE hazelcast_name = ?",
                                    String.class,
                                    cluster))
                    .hasSize(2);
        });
    }

    private void age(String address, String interval) {
        String sql = "UPDATE supervisor_member SET seen_at = seen_at - INTERVAL " + interval + " WHERE address = ?";
        database().sql().update(sql, address);
    }

    /** Returns how many of the simultaneous attempts have returned true. */
    private static int race(int racers, IntPredicate attempt) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(racers);
        try {
            CyclicBarrier together = new CyclicBarrier(racers);
            List<Callable<Boolean>> attempts = new ArrayList<>();
            IntStream.range(0, racers)
                    .forEach(racer -> attempts.add(() -> {
                        together.await();
                        return attempt.test(racer);
                    }));
            int won = 0;
            for (Future<Boolean> each : threads.invokeAll(attempts)) {
                won += each.get() ? 1 : 0;
            }
            return won;
        } finally {
            threads.shutdownNow();
        }
    }
}
